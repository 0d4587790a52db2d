package io.tidemark.broker.scheduler;

import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.scheduler.DeliveryPlan.PlannedRecord;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * Takes back the claims of the schedules that a target has refused, so that their round can commit what other targets have
 * accepted. It appends a copy of each schedule behind its claim, outside the transaction.
 *
 * <p>A copy would also override a cancellation or a replacement. So this waits until the index shows all records of these
 * keys and no other transaction has one, and appends to the leader's own log in that same task. Owned by the shard.
 */
final class Reinstatement {
    private static final int POLL_MS = 5;

    private final SchedulerParts parts;
    private final long producerId;
    private final List<PlannedRecord> refused;
    private final Consumer<Optional<Map<PendingSchedule, PendingSchedule>>> callback;
    /** For each of the three waits, so that the transaction has time left for its commit. */
    private final int timeoutMs;
    private final long deadlineMs;

    /**
     * @param producerId that of the claims
     * @param callback gets the copies that wait for a round, by their originals; nothing if the claims must be aborted
     */
    Reinstatement(SchedulerParts parts, long producerId, List<PlannedRecord> refused,
            Consumer<Optional<Map<PendingSchedule, PendingSchedule>>> callback) {
        this.parts = parts;
        this.producerId = producerId;
        this.refused = refused;
        this.callback = callback;
        timeoutMs = parts.context().transactionTimeoutMs() / 4;
        deadlineMs = parts.context().clock().monotonicMs() + timeoutMs;
    }

    void begin() {
        List<PlannedRecord> pending = refused.stream().filter(each -> each.schedule().isPending()).toList();
        if (parts.appendsAtOnce()
                && pending.stream().map(each -> each.schedule().id()).allMatch(this::isSettled))
            append(pending);
        else if (parts.isLeading() && parts.context().clock().monotonicMs() < deadlineMs)
            parts.shard().schedule(POLL_MS, this::begin);
        else
            callback.accept(Optional.empty());
    }

    private boolean isSettled(ScheduleId id) {
        return !parts.replay().unreplayed().contains(id) && parts.index().isLockedOnlyBy(id, producerId);
    }

    private void append(List<PlannedRecord> pending) {
        Partition leader = parts.replica();
        FanOut.<ByteBuffer, ProduceResult>run(
                batches(pending, leader.log().config().acceptance().maxMessageBytes()),
                (batch, done) -> leader
                        .append(new ProduceRequest(batch, AppendOrigin.CLIENT, ProduceRequest.ALL,
                                timeoutMs, parts.leaderEpoch(), done::accept)),
                results -> {
                    if (results.stream().allMatch(each -> each.error() == Errors.NONE))
                        awaitReplay(pending, results.isEmpty() ? 0 : results.getLast().lastOffset() + 1);
                    else
                        callback.accept(Optional.empty());
                });
    }

    private static List<ByteBuffer> batches(List<PlannedRecord> pending, int maxBytes) {
        List<List<SimpleRecord>> batches = new ArrayList<>();
        int roomBytes = 0;
        for (PlannedRecord each : pending) {
            SimpleRecord copy = each.content().toCopy();
            if (Schedule.sizeOf(copy) > roomBytes) {
                batches.add(new ArrayList<>());
                roomBytes = Math.min(maxBytes, DeliveryRound.MAX_BYTES) - RecordBatch.HEADER_BYTES;
            }
            batches.getLast().add(copy);
            roomBytes -= Schedule.sizeOf(copy);
        }
        return batches.stream().map(records -> FittedBatch.build(
                codec -> MemoryRecords.withRecords(codec, records.toArray(SimpleRecord[]::new)),
                Compression.NONE, maxBytes)).toList();
    }

    private void awaitReplay(List<PlannedRecord> originals, long endOffset) {
        parts.replay().whenReplayed(endOffset, timeoutMs, isInTime -> callback
                .accept(isInTime ? Optional.of(waitingCopies(originals, endOffset)) : Optional.empty()));
    }

    private Map<PendingSchedule, PendingSchedule> waitingCopies(List<PlannedRecord> originals,
            long endOffset) {
        Map<PendingSchedule, PendingSchedule> copies = new HashMap<>();
        for (PlannedRecord each : originals) {
            PendingSchedule copy = parts.index().get(each.schedule().id());
            if (copy != null && copy.offset < endOffset && parts.index().waiting().contains(copy))
                copies.put(each.schedule(), copy);
        }
        return copies;
    }
}
