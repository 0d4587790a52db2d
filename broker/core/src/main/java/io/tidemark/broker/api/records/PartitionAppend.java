package io.tidemark.broker.api.records;

import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.produce.AppendCondition;
import io.tidemark.broker.produce.BatchFrame;
import io.tidemark.broker.produce.BatchValidation;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.request.ProduceListener;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import io.tidemark.replication.request.UncommittedBatch;
import io.tidemark.replication.traffic.TopicTraffic;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The append to one partition of a Produce request. The partition's shard sets the result before it notifies the
 * {@link ProduceRequestState}; the thread that completes the last partition reads it after that.
 */
final class PartitionAppend implements ProduceListener {
    private static final ProduceResult UNANSWERED = new ProduceResult(Errors.UNKNOWN_SERVER_ERROR, null, -1,
            -1, -1, -1);
    private static final long NO_LOG_START = -1;

    private final ProduceRequestState request;
    private final int index;
    private final @Nullable TopicIdPartition target;
    private final @Nullable ByteBuffer batch;
    private final @Nullable AppendCondition condition;
    private ProduceResult produceResult = UNANSWERED;
    private List<BatchValidation.InvalidRecord> badRecords = List.of();
    private @Nullable TopicTraffic traffic;
    private @Nullable InDoubtWrites inDoubt;
    private boolean requiresAllAcks;

    /**
     * Creates an append that is open if the batch is valid, and refused otherwise.
     *
     * @param index the partition's index in the request
     * @param target the same partition; null if it does not exist
     */
    PartitionAppend(ProduceRequestState request, int index, @Nullable TopicIdPartition target,
            BatchValidation validation) {
        this.request = request;
        this.index = index;
        this.target = target;
        switch (validation) {
            case BatchValidation.Valid good -> batch = good.batch();
            case BatchValidation.Invalid invalid -> {
                batch = null;
                produceResult = result(invalid, NO_LOG_START);
            }
        }
        // Before any check of the records, which is skipped for a batch whose base offset is not 0.
        condition = batch == null ? null : AppendCondition.takeFrom(batch);
    }

    private static ProduceResult result(BatchValidation.Invalid invalid, long logStartOffset) {
        return new ProduceResult(invalid.error(), invalid.why(), -1, -1, -1, logStartOffset);
    }

    /** Sets where the result is counted. Called on the partition's shard. */
    void countIn(TopicTraffic counts) {
        traffic = counts;
    }

    /** Has the write treated as one with acks=all, whatever its request says. Called on the partition's shard. */
    void requireAllAcks() {
        requiresAllAcks = true;
        request.markAsAwaitingCommit();
    }

    /** Returns the acks of the request, or those that {@code min.acks} has put in their place. */
    int acks() {
        return requiresAllAcks ? ProduceRequest.ALL : request.acks();
    }

    /** Returns whether the batch waits for replication after its append, and a retry of it would not be recognized. */
    boolean risksDuplicate() {
        return acks() == ProduceRequest.ALL && request.acks() != 0 && BatchFrame.producerId(openBatch()) < 0;
    }

    /** Has the next leader asked for the batch if this one is replaced before the commit. Called on the partition's shard. */
    void resolveDoubtsIn(InDoubtWrites writes) {
        inDoubt = writes;
    }

    /** Returns whether the batch has no condition, or one that holds. */
    boolean isConditionMetBy(Partition partition) {
        return condition == null || condition.isMetBy(partition);
    }

    /** Returns whether the batch is still to be appended. */
    boolean isOpen() {
        return batch != null;
    }

    /** As {@link ProduceRequestState#heldMs}. */
    long heldMs() {
        return request.heldMs();
    }

    /** As {@link ProduceRequestState#deadlineMs}. */
    long deadlineMs() {
        return request.deadlineMs();
    }

    long appendDeadlineMs() {
        return request.appendDeadlineMs();
    }

    long backlogDeadlineMs() {
        return request.backlogDeadlineMs();
    }

    ClientConnection connection() {
        return request.connection();
    }

    int index() {
        return index;
    }

    @Nullable
    TopicIdPartition target() {
        return target;
    }

    /** Returns the partition of an open append. */
    TopicIdPartition openTarget() {
        return Objects.requireNonNull(target);
    }

    /** Returns the batch of an open append. */
    ByteBuffer openBatch() {
        return Objects.requireNonNull(batch);
    }

    /** Refuses the batch before it has reached a partition. */
    void refuse(Errors error, @Nullable String why) {
        refuse(new BatchValidation.Invalid(error, why), NO_LOG_START);
    }

    /** Refuses the batch. */
    void refuse(BatchValidation.Invalid invalid, long logStartOffset) {
        badRecords = invalid.records();
        recordsDone();
        answered(result(invalid, logStartOffset));
    }

    /** A batch that was compressed again can be a thousand times as large as the one in the request. */
    @Override
    @SuppressWarnings("ReferenceEquality")
    public boolean isUnbudgeted(ByteBuffer records) {
        return records != batch;
    }

    @Override
    public boolean isDuplicatedByRetry() {
        return inDoubt != null;
    }

    @Override
    public void recordsDone() {
        request.recordsDone();
    }

    @Override
    public void answered(ProduceResult result) {
        produceResult = result;
        if (traffic != null) {
            traffic.produced(result.error());
            if (acks() != ProduceRequest.ALL && result.error() == Errors.NONE)
                traffic.acceptedWithWeakAcks(request.arrivedMs());
        }
        request.countDown();
    }

    @Override
    public void failedAfterAppend(ProduceResult failure, UncommittedBatch appended) {
        if (inDoubt == null)
            answered(failure);
        else
            inDoubt.resolve(openTarget(), appended, failure, this);
    }

    ProduceResult result() {
        return produceResult;
    }

    List<BatchValidation.InvalidRecord> badRecords() {
        return badRecords;
    }
}
