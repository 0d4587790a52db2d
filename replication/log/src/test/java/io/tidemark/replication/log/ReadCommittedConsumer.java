package io.tidemark.replication.log;

import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.LogRead.Records;
import io.tidemark.replication.record.LogRegion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;
import org.jspecify.annotations.Nullable;

/** Reads a log as a consumer with read_committed does, with small fetches. */
final class ReadCommittedConsumer {
    /** A record that was read. */
    record Seen(String key, @Nullable String value, long timestampMs) {}

    private final PartitionLog log;
    private final int maxBytes;
    private final boolean isCommittedOnly;
    private final BufferSupplier buffers = BufferSupplier.create();
    final TreeMap<Long, Seen> seen = new TreeMap<>();

    ReadCommittedConsumer(PartitionLog log, int maxBytes, boolean isCommittedOnly) {
        this.log = log;
        this.maxBytes = maxBytes;
        this.isCommittedOnly = isCommittedOnly;
    }

    /** Reads everything from the log start offset up to an offset. */
    ReadCommittedConsumer read(long upTo) throws IOException {
        long offset = log.logStartOffset();
        while (offset < upTo) {
            if (!(log.read(offset, upTo, maxBytes, true) instanceof Records(LogRegion region)))
                throw new AssertionError("nothing at " + offset + " below " + upTo);
            ByteBuffer bytes = ByteBuffer.allocate(region.bytes());
            region.read(bytes);
            region.release();
            offset = take(MemoryRecords.readableRecords(bytes.flip()), offset,
                    log.abortedTransactions(offset, region));
        }
        return this;
    }

    private long take(MemoryRecords records, long fetchOffset, List<AbortedTransaction> abortedTransactions) {
        Queue<AbortedTransaction> upcoming = new ArrayDeque<>(
                abortedTransactions.stream().sorted(Comparator.comparingLong(AbortedTransaction::firstOffset))
                        .toList());
        Set<Long> aborted = new HashSet<>();
        long next = fetchOffset;
        for (MutableRecordBatch batch : records.batches()) {
            if (batch.lastOffset() < next)
                throw new AssertionError(batch + " after " + next);
            while (!upcoming.isEmpty() && upcoming.peek().firstOffset() <= batch.lastOffset())
                aborted.add(upcoming.remove().producerId());
            next = batch.nextOffset();
            if (batch.isControlBatch()) {
                if (isAbort(batch))
                    aborted.remove(batch.producerId());
            } else if (!isCommittedOnly || !batch.isTransactional()
                    || !aborted.contains(batch.producerId())) {
                try (CloseableIterator<Record> each = batch.streamingIterator(buffers)) {
                    each.forEachRemaining(record -> take(record, fetchOffset));
                }
            }
        }
        return next;
    }

    private static boolean isAbort(RecordBatch batch) {
        for (Record record : batch) return record.key().getShort(record.key().position() + 2) == 0;
        return false;
    }

    private void take(Record record, long fetchOffset) {
        if (record.offset() < fetchOffset)
            return;
        Seen last = seen.put(record.offset(),
                new Seen(text(record.key()), record.hasValue() ? text(record.value()) : null,
                        record.timestamp()));
        if (last != null)
            throw new AssertionError(record + " twice");
    }

    private static String text(ByteBuffer bytes) {
        return StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }
}
