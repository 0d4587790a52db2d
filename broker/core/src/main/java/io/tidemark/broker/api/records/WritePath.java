package io.tidemark.broker.api.records;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.produce.AppendCondition;
import io.tidemark.broker.produce.BatchFrame;
import io.tidemark.broker.produce.BatchValidation;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.replica.ShardReplicas.PartitionLookup;
import io.tidemark.common.port.Clock;
import io.tidemark.replication.partition.LeaderTiering;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.Errors;

/**
 * The stages that a client's batch passes on the shard of its partition, up to its append. Most batches pass all of them
 * at once. Owned by the shard.
 */
final class WritePath {
    private interface Stage {
        /** Returns whether the write goes on now. Otherwise the stage has refused it, or resumes it later. */
        boolean enter(ClientWrite write);
    }

    private final ShardReplicas replicas;
    private final Clock clock;
    private final WaitingWrites waiting;
    private final ParallelChecks decompression;
    private final ValidatedAppends validation;
    private final InDoubtWrites inDoubt;
    private final List<Stage> stages;

    WritePath(ShardReplicas replicas, Clock clock, WaitingWrites waiting, ParallelChecks decompression,
            ValidatedAppends validation, TransactionalAppends transactions, InDoubtWrites inDoubt) {
        this.replicas = replicas;
        this.clock = clock;
        this.waiting = waiting;
        this.decompression = decompression;
        this.validation = validation;
        this.inDoubt = inDoubt;
        // A transaction may end at any moment after its verification, so nothing waits behind that.
        stages = List.of(
                this::awaitLog,
                this::findReplica,
                decompression::readAhead,
                validation::inspect,
                waiting::awaitTurn,
                WritePath::passGate,
                transactions::verify);
    }

    InDoubtWrites inDoubt() {
        return inDoubt;
    }

    void begin(PartitionAppend append, ApiRequest<ProduceRequestData> request) {
        advance(new ClientWrite(this, append, request));
    }

    /** Runs the stages that a write has not entered yet, and appends it unless one of them keeps it. */
    void advance(ClientWrite write) {
        for (int next = write.nextStage(); next < stages.size(); next = write.nextStage()) {
            if (!stages.get(next).enter(write))
                return;
        }
        append(write);
    }

    /** Only an idempotent producer is certain to repeat a refused batch, and to keep its order. */
    private boolean awaitLog(ClientWrite write) {
        TopicIdPartition target = write.append().openTarget();
        return BatchFrame.producerId(write.batch()) >= 0 || !replicas.isAboutToLead(target)
                || waiting.awaitLog(write, () -> !replicas.isAboutToLead(target));
    }

    private boolean findReplica(ClientWrite write) {
        PartitionLookup lookup = replicas.find(write.append().openTarget());
        switch (lookup) {
            case PartitionLookup.Hosted(Partition partition) -> write.arrivedAt(partition);
            case PartitionLookup.Unavailable(Errors error) -> write.append().refuse(error,
                    error == ProduceResult.NO_REPLICA.error() ? ProduceResult.NO_REPLICA.message() : null);
        }
        return lookup instanceof PartitionLookup.Hosted;
    }

    private static boolean passGate(ClientWrite write) {
        PartitionAppend append = write.append();
        if (write.partition().log().config().acceptance().requiresAllAcks())
            append.requireAllAcks();
        if (append.risksDuplicate())
            append.connection().markAsNonIdempotent();
        return write.partition().admit(write);
    }

    private void append(ClientWrite write) {
        Partition partition = write.partition();
        PartitionAppend append = write.append();
        if (!append.isConditionMetBy(partition)) {
            append.refuse(AppendCondition.NOT_MET, null);
            return;
        }
        append.countIn(partition.traffic());
        if (append.risksDuplicate())
            append.resolveDoubtsIn(inDoubt);
        int remainingMs = Math.clamp(append.deadlineMs() - clock.monotonicMs(), 0, Integer.MAX_VALUE);
        switch (checkRecords(write)) {
            case BatchValidation.Valid(ByteBuffer batch) -> partition.append(new ProduceRequest(batch,
                    AppendOrigin.CLIENT, append.acks(), remainingMs, ProduceRequest.ANY_EPOCH, append));
            case BatchValidation.Invalid invalid -> append.refuse(invalid, logStartOffset(partition));
        }
    }

    private BatchValidation checkRecords(ClientWrite write) {
        if (!write.partition().isLeader())
            return new BatchValidation.Valid(write.batch());
        return ValidatedAppends.appliesTo(write.partition()) ? validation.check(write)
                : decompression.check(write);
    }

    private static long logStartOffset(Partition partition) {
        LeaderTiering tiering = partition.tiering();
        return tiering == null ? partition.log().logStartOffset() : tiering.logStartOffset();
    }
}
