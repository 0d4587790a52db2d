package io.tidemark.testing.bench.load;

import io.tidemark.testing.bench.Payloads;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Builds uncompressed batches whose values are consecutive pieces of the quickstart's real records. */
final class SampleBatches {
    /** The most that a record of up to 1 MiB without key and headers needs beside its value. */
    private static final int RECORD_OVERHEAD_BYTES = 12;

    private final byte[] text = Payloads.text().getBytes(StandardCharsets.US_ASCII);
    private final int valueBytes;
    private final int recordsPerBatch;
    private int position;

    SampleBatches(int valueBytes, int batchBytes) throws IOException {
        this.valueBytes = valueBytes;
        recordsPerBatch = Math.max(1,
                (batchBytes - DefaultRecordBatch.RECORD_BATCH_OVERHEAD)
                        / (valueBytes + RECORD_OVERHEAD_BYTES));
    }

    /** Returns a producer's first batch for a partition. */
    MemoryRecords next(long producerId) {
        SimpleRecord[] records = new SimpleRecord[recordsPerBatch];
        for (int i = 0; i < records.length; i++) {
            byte[] value = new byte[valueBytes];
            for (int at = 0; at < value.length; at++) {
                value[at] = text[position];
                position = (position + 1) % text.length;
            }
            records[i] = new SimpleRecord(0, value);
        }
        return MemoryRecords.withIdempotentRecords(Compression.NONE, producerId, (short) 0, 0, records);
    }
}
