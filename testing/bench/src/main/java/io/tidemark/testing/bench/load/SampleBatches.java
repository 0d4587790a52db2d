package io.tidemark.testing.bench.load;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Builds batches whose values are consecutive pieces of the quickstart's real records. */
final class SampleBatches {
    /** The most that a record of up to 1 MiB without key and headers needs beside its value. */
    private static final int RECORD_OVERHEAD_BYTES = 12;

    private final byte[] text = Payloads.text().getBytes(StandardCharsets.US_ASCII);
    private final byte[] prefix;
    private final int valueBytes;
    private final Compression compression;
    private final int recordsPerBatch;
    private int position;

    /** @param prefix the first bytes of each value */
    SampleBatches(ProduceLoad load, byte[] prefix) throws IOException {
        this.prefix = prefix;
        valueBytes = load.valueBytes();
        compression = Compression.of(load.compression()).build();
        recordsPerBatch = Math.max(1,
                (load.batchBytes() - DefaultRecordBatch.RECORD_BATCH_OVERHEAD)
                        / (valueBytes + RECORD_OVERHEAD_BYTES));
    }

    /** Returns a producer's first batch for a partition. */
    MemoryRecords next(long producerId) {
        SimpleRecord[] records = new SimpleRecord[recordsPerBatch];
        for (int i = 0; i < records.length; i++) {
            byte[] value = Arrays.copyOf(prefix, valueBytes);
            for (int at = prefix.length; at < value.length; at++) {
                value[at] = text[position];
                position = (position + 1) % text.length;
            }
            records[i] = new SimpleRecord(0, value);
        }
        return MemoryRecords.withIdempotentRecords(compression, producerId, (short) 0, 0, records);
    }
}
