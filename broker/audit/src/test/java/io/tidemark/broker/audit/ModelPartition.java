package io.tidemark.broker.audit;

import io.tidemark.broker.peer.OneOffFetch;
import io.tidemark.broker.produce.AppendCondition;
import io.tidemark.common.audit.AuditEvent;
import io.tidemark.common.audit.AuditJson;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.sim.SeededRandomness;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.Utils;

/**
 * A replicated partition as its clients see it. A batch is committed some time after its append, and a new leader may
 * or may not have the batches that were not.
 */
final class ModelPartition {
    private record Stored(MemoryRecords batch, long endOffset) {}

    private final List<Stored> log = new ArrayList<>();
    private long highWatermark;
    int leader = PartitionImage.NO_LEADER;
    int leaderEpoch;

    long endOffset() {
        return log.isEmpty() ? 0 : log.getLast().endOffset();
    }

    long highWatermark() {
        return highWatermark;
    }

    void elect(int broker, int epoch, SeededRandomness random) {
        while (endOffset() > highWatermark && random.oneIn(2))
            log.removeLast();
        leader = broker;
        leaderEpoch = epoch;
    }

    void commit() {
        highWatermark = endOffset();
    }

    /** Returns NONE if the log has the batch now, as a new one or as the duplicate of an idempotent producer's. */
    Errors append(MemoryRecords sent) {
        MemoryRecords records = OneOffFetch.copyOf(sent);
        AppendCondition condition = AppendCondition.takeFrom(records.buffer());
        if (condition != null && !condition.equals(new AppendCondition(leaderEpoch, endOffset())))
            return AppendCondition.NOT_MET;
        MutableRecordBatch batch = records.batches().iterator().next();
        if (batch.hasProducerId() && log.stream().map(each -> each.batch().firstBatch()).anyMatch(
                each -> each.producerId() == batch.producerId()
                        && each.baseSequence() == batch.baseSequence()))
            return Errors.NONE;
        long end = endOffset() + batch.countOrNull();
        batch.setLastOffset(end - 1);
        log.add(new Stored(records, end));
        return Errors.NONE;
    }

    PartitionData fetch(long offset) {
        return new PartitionData().setRecords(log.stream()
                .filter(each -> each.endOffset() > offset && each.endOffset() <= highWatermark).findFirst()
                .map(Stored::batch).orElse(MemoryRecords.EMPTY));
    }

    List<AuditEvent> committedEvents() {
        List<AuditEvent> events = new ArrayList<>();
        for (Stored each : log) {
            if (each.endOffset() <= highWatermark) {
                for (Record record : each.batch().records())
                    events.add(AuditJson.read(Utils.toArray(record.value())).orElseThrow());
            }
        }
        return events;
    }
}
