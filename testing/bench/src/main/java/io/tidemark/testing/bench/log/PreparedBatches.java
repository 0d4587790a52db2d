package io.tidemark.testing.bench.log;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * Batches of one producer and of equal size, in direct memory, that can be appended repeatedly: {@link #nextOf} resets
 * a batch to the base offset 0 and sets the next sequence numbers. They have the format of Kafka's own client, without
 * compression. Owned by one thread.
 */
final class PreparedBatches {
    private static final int LEADER_EPOCH_AT = 12;
    private static final int CRC_AT = 17;
    private static final int ATTRIBUTES_AT = 21;
    private static final int PRODUCER_ID_AT = 43;
    private static final int BASE_SEQUENCE_AT = 53;
    private static final int RECORD_COUNT_AT = 57;
    private static final int RECORD_OVERHEAD_BYTES = 16;

    private final ByteBuffer[] batches;
    private final int recordsPerBatch;
    private final CRC32C crc = new CRC32C();

    /**
     * Creates batches of exactly {@code batchBytes} each.
     *
     * @param count the number of batches
     * @param valueBytes the approximate size of the records' values
     * @param producerId the id of an idempotent producer, or -1
     */
    PreparedBatches(int count, int batchBytes, int valueBytes, long producerId) {
        SplittableRandom random = new SplittableRandom(batchBytes);
        ByteBuffer model = batch(batchBytes, valueBytes, producerId, random);
        this.recordsPerBatch = model.getInt(RECORD_COUNT_AT);
        this.batches = new ByteBuffer[count];
        ByteBuffer memory = ByteBuffer.allocateDirect(count * batchBytes);
        for (int i = 0; i < count; i++) {
            batches[i] = memory.slice(i * batchBytes, batchBytes);
            batches[i].put(0, model, 0, batchBytes);
        }
    }

    private static ByteBuffer batch(int batchBytes, int valueBytes, long producerId,
            SplittableRandom random) {
        int records = Math.max(1, batchBytes / (valueBytes + RECORD_OVERHEAD_BYTES));
        for (int last = valueBytes; last >= 0; last = valueBytes) {
            for (int attempt = 0; attempt < 4; attempt++) {
                MemoryRecords made = records(records, valueBytes, last, producerId, random);
                int missing = batchBytes - made.sizeInBytes();
                if (missing == 0)
                    return made.buffer().duplicate();
                last += missing;
                if (last < 0)
                    break;
            }
            records--;
        }
        throw new IllegalArgumentException("no batch of " + batchBytes + " bytes");
    }

    private static MemoryRecords records(int count, int valueBytes, int lastValueBytes, long producerId,
            SplittableRandom random) {
        SimpleRecord[] records = new SimpleRecord[count];
        for (int i = 0; i < count; i++) {
            byte[] key = "key-%06d".formatted(random.nextInt(1_000_000)).getBytes(StandardCharsets.US_ASCII);
            byte[] value = new byte[i == count - 1 ? lastValueBytes : valueBytes];
            for (int j = 0; j < value.length; j++) value[j] = (byte) (' ' + random.nextInt('~' - ' '));
            records[i] = new SimpleRecord(System.currentTimeMillis(), key, value);
        }
        if (producerId < 0)
            return MemoryRecords.withRecords(Compression.NONE, records);
        return MemoryRecords.withIdempotentRecords(Compression.NONE, producerId, (short) 0, 0, records);
    }

    int count() {
        return batches.length;
    }

    int recordsPerBatch() {
        return recordsPerBatch;
    }

    /** Returns the batch {@code index}, rewound and otherwise unchanged. */
    ByteBuffer get(int index) {
        return batches[index];
    }

    /** Returns the batch {@code index} as the producer's batch number {@code number}, starting at 0. */
    ByteBuffer nextOf(int index, long number) {
        ByteBuffer batch = batches[index].clear();
        batch.putLong(0, 0);
        batch.putInt(LEADER_EPOCH_AT, 0);
        if (batch.getLong(PRODUCER_ID_AT) >= 0)
            batch.putInt(BASE_SEQUENCE_AT, (int) (number * recordsPerBatch & Integer.MAX_VALUE));
        crc.reset();
        crc.update(batch.position(ATTRIBUTES_AT));
        batch.putInt(CRC_AT, (int) crc.getValue());
        return batch.position(0);
    }
}
