package io.tidemark.broker.api.records;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.produce.BatchFrame;
import io.tidemark.replication.flow.IncomingWrite;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.request.ProduceRequest;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A batch of a Produce request on its {@link WritePath}, with what the stages have found. Owned by the partition's shard. */
final class ClientWrite implements IncomingWrite, WaitingWrites.Write {
    private final WritePath path;
    private final PartitionAppend append;
    private final ApiRequest<ProduceRequestData> request;
    private int stage;
    private @Nullable Partition partition;
    private @Nullable CompletableFuture<ParallelChecks.TimedChecks> earlyChecks;
    private ValidatedAppends.@Nullable BatchFindings findings;

    ClientWrite(WritePath path, PartitionAppend append, ApiRequest<ProduceRequestData> request) {
        this.path = path;
        this.append = append;
        this.request = request;
    }

    PartitionAppend append() {
        return append;
    }

    ApiRequest<ProduceRequestData> request() {
        return request;
    }

    ByteBuffer batch() {
        return append.openBatch();
    }

    /** Returns the index of the stage that it enters now. */
    int nextStage() {
        return stage++;
    }

    void arrivedAt(Partition replica) {
        partition = replica;
    }

    /** Returns the replica that it has {@linkplain #arrivedAt arrived at}. One that has ended since refuses the append. */
    Partition partition() {
        return Objects.requireNonNull(partition);
    }

    void setEarlyChecks(CompletableFuture<ParallelChecks.TimedChecks> checks) {
        earlyChecks = checks;
    }

    /** Returns null unless another thread has read the batch. */
    ParallelChecks.@Nullable TimedChecks earlyChecks() {
        return earlyChecks == null ? null : earlyChecks.resultNow();
    }

    void setFindings(ValidatedAppends.BatchFindings found) {
        findings = found;
    }

    /** Returns null unless the batch has been through validation. */
    ValidatedAppends.@Nullable BatchFindings findings() {
        return findings;
    }

    // ---- while it waits

    @Override
    public WaitingWrites.Source source() {
        return new WaitingWrites.Source(append.openTarget(), BatchFrame.producerId(batch()));
    }

    @Override
    public void expire() {
        append.refuse(Errors.NOT_LEADER_OR_FOLLOWER, null);
    }

    /** Returns whether a request's client has disconnected, although it expects a response. */
    static boolean isAbandoned(ApiRequest<ProduceRequestData> request) {
        return request.body().acks() != 0 && request.connection().isDisconnected();
    }

    @Override
    public boolean isAbandoned() {
        return isAbandoned(request);
    }

    @Override
    public int bytes() {
        return batch().remaining();
    }

    @Override
    public boolean awaitsReplication() {
        return append.acks() == ProduceRequest.ALL;
    }

    @Override
    public long heldMs() {
        return append.heldMs();
    }

    @Override
    public long deadlineMs() {
        return append.appendDeadlineMs();
    }

    @Override
    public long backlogDeadlineMs() {
        return append.backlogDeadlineMs();
    }

    @Override
    public Object connection() {
        return request.connection();
    }

    @Override
    public String writer() {
        return request.connection().activity().label();
    }

    @Override
    public void proceed() {
        path.advance(this);
    }

    @Override
    public void drop() {
        partition().recordRefused(batch());
        append.refuse(Errors.REQUEST_TIMED_OUT,
                "The batch was not appended, since the disk or the followers had no room in time.");
    }
}
