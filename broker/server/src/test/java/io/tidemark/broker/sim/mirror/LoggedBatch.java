package io.tidemark.broker.sim.mirror;

import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.producer.TransactionMarker;
import io.tidemark.replication.record.LogRead;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.jspecify.annotations.Nullable;

/** A batch of a log, as Kafka's client parses it. Two are equal if their bytes are. */
record LoggedBatch(MutableRecordBatch batch) {
    private static final int READ_BYTES = 100_000;

    /** A record of a producer; a tombstone has no value. */
    record Entry(long offset, int key, @Nullable Integer value) {}

    static List<LoggedBatch> parse(ByteBuffer bytes) {
        List<LoggedBatch> all = new ArrayList<>();
        MemoryRecords.readableRecords(bytes).batches().forEach(each -> all.add(new LoggedBatch(each)));
        return all;
    }

    static List<LoggedBatch> allOf(PartitionLog log) {
        return read(log, 0, log.logEndOffset());
    }

    static List<LoggedBatch> read(PartitionLog log, long from, long upTo) {
        List<LoggedBatch> all = new ArrayList<>();
        long next = Math.max(from, log.logStartOffset());
        while (next < upTo && log.read(next, upTo, READ_BYTES, true) instanceof LogRead.Records(var region)
                && all.addAll(parse(History.bytes(region))))
            next = all.getLast().end();
        return all;
    }

    long base() {
        return batch.baseOffset();
    }

    long end() {
        return batch.nextOffset();
    }

    int epoch() {
        return batch.partitionLeaderEpoch();
    }

    long producerId() {
        return batch.producerId();
    }

    List<Entry> entries() {
        List<Entry> entries = new ArrayList<>();
        if (batch.isControlBatch())
            return entries;
        for (Record each : batch)
            entries.add(new Entry(each.offset(), each.key().getInt(0),
                    each.hasValue() ? each.value().getInt(0) : null));
        return entries;
    }

    Optional<EndTransactionMarker> marker() {
        return batch.isControlBatch() && batch.iterator().hasNext()
                ? Optional.of(EndTransactionMarker.deserialize(batch.iterator().next())) : Optional.empty();
    }

    boolean isMarker(ControlRecordType type) {
        return marker().filter(each -> each.controlType() == type).isPresent();
    }

    boolean isAbortOfPromotion() {
        return isMarker(ControlRecordType.ABORT)
                && marker().orElseThrow().coordinatorEpoch() == TransactionMarker.NO_COORDINATOR;
    }

    /** Returns whether compaction may have made this batch of the other. */
    boolean isRestOf(LoggedBatch original) {
        return batch.isValid() && base() == original.base() && producerId() == original.producerId()
                && batch.baseSequence() == original.batch.baseSequence()
                && original.entries().containsAll(entries());
    }

    @Override
    public String toString() {
        return "the batch %d to %d of epoch %d".formatted(base(), end() - 1, epoch());
    }
}
