package io.tidemark.replication.log;

import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.record.LogRead.Nothing;
import io.tidemark.replication.record.LogRead.Records;
import io.tidemark.replication.record.LogRegion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;

/**
 * Reads a log as kafkajs, Sarama and other clients do: they continue after the last record that they have received, or
 * at the next offset if a response has only earlier records, and never after a batch without records.
 */
final class ThirdPartyConsumer {
    private final PartitionLog log;
    private final int maxBytes;
    private final BufferSupplier buffers = BufferSupplier.create();
    private final Set<Long> seen = new TreeSet<>();

    ThirdPartyConsumer(PartitionLog log, int maxBytes) {
        this.log = log;
        this.maxBytes = maxBytes;
    }

    /** Returns the offsets of all records below {@code upTo}. */
    Set<Long> read(long upTo) throws IOException {
        long offset = log.logStartOffset();
        while (offset < upTo) {
            switch (log.readRecords(offset, upTo, maxBytes, true)) {
                case Records(LogRegion region) -> offset = take(region, offset);
                case Nothing nothing when nothing != Nothing.SEARCHING -> {
                    return seen;
                }
                case Nothing _ -> {
                }
                case LogRead other -> throw new AssertionError(other + " at " + offset);
            }
        }
        return seen;
    }

    private long take(LogRegion region, long offset) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(region.bytes());
        region.read(bytes);
        region.release();
        int records = 0;
        long next = offset + 1;
        for (MutableRecordBatch batch : MemoryRecords.readableRecords(bytes.flip()).batches()) {
            for (long each : offsets(batch)) {
                records++;
                if (each < offset)
                    continue;
                if (!batch.isControlBatch())
                    seen.add(each);
                next = each + 1;
            }
        }
        if (records == 0)
            throw new AssertionError("an answer without records at " + offset);
        return next;
    }

    private List<Long> offsets(MutableRecordBatch batch) {
        List<Long> offsets = new ArrayList<>();
        try (CloseableIterator<Record> records = batch.streamingIterator(buffers)) {
            records.forEachRemaining(each -> offsets.add(each.offset()));
        }
        return offsets;
    }
}
