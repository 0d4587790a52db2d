package io.tidemark.replication.log;

import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Creates record batches with Kafka's own client. */
public final class Batches {
    private static final int MAX_TIMESTAMP_AT = 35;

    private Batches() {}

    /** Creates a batch without a producer id, with one record for each value. */
    public static ByteBuffer of(long timestampMs, byte[]... values) {
        return of(Compression.NONE, timestampMs, values);
    }

    public static ByteBuffer of(Compression compression, long timestampMs, byte[]... values) {
        return direct(MemoryRecords.withRecords(compression, records(timestampMs, values)));
    }

    /** Creates a batch of {@code count} records of one byte each. */
    public static ByteBuffer ofSize(long timestampMs, int count) {
        byte[][] values = new byte[count][];
        for (int i = 0; i < count; i++) values[i] = new byte[] {(byte) i};
        return of(timestampMs, values);
    }

    /** Creates an idempotent producer's batch. */
    public static ByteBuffer idempotent(long producerId, short epoch, int sequence, long timestampMs,
            byte[]... values) {
        return direct(MemoryRecords.withIdempotentRecords(Compression.NONE, producerId, epoch, sequence,
                records(timestampMs, values)));
    }

    /** Creates a batch of a transaction. */
    public static ByteBuffer transactional(long producerId, short epoch, int sequence, long timestampMs,
            byte[]... values) {
        return direct(MemoryRecords.withTransactionalRecords(Compression.NONE, producerId, epoch, sequence,
                records(timestampMs, values)));
    }

    /** Creates records with keys, of a producer or of none ({@link RecordBatch#NO_PRODUCER_ID}). */
    public static ByteBuffer keyed(Compression compression, long producerId, int sequence,
            boolean isTransactional, SimpleRecord... records) {
        if (producerId == RecordBatch.NO_PRODUCER_ID)
            return direct(MemoryRecords.withRecords(compression, records));
        return direct(isTransactional
                ? MemoryRecords.withTransactionalRecords(compression, producerId, (short) 0, sequence,
                        records)
                : MemoryRecords.withIdempotentRecords(compression, producerId, (short) 0, sequence, records));
    }

    /** Sets another greatest timestamp in a batch's header, and corrects the checksum. */
    public static ByteBuffer withMaxTimestamp(ByteBuffer batch, long timestampMs) {
        CRC32C crc = new CRC32C();
        batch.putLong(MAX_TIMESTAMP_AT, timestampMs);
        crc.update(batch.duplicate().position(RecordBatch.ATTRIBUTES_AT));
        return batch.putInt(RecordBatch.MAGIC_AT + 1, (int) crc.getValue());
    }

    /** Creates the marker that ends a transaction. */
    public static ByteBuffer marker(long producerId, short epoch, long timestampMs, boolean commit) {
        ControlRecordType type = commit ? ControlRecordType.COMMIT : ControlRecordType.ABORT;
        return direct(MemoryRecords.withEndTransactionMarker(0, timestampMs, -1, producerId, epoch,
                new EndTransactionMarker(type, 0)));
    }

    /** Creates a batch with an offset and an epoch, as a follower gets it from its leader. */
    public static ByteBuffer placed(long baseOffset, int leaderEpoch, long timestampMs, byte[]... values) {
        MemoryRecordsBuilder builder = MemoryRecords.builder(ByteBuffer.allocate(1024), Compression.NONE,
                TimestampType.CREATE_TIME, baseOffset);
        builder.setProducerState(-1, (short) -1, -1, false);
        for (byte[] value : values) builder.append(timestampMs, null, value);
        ByteBuffer bytes = direct(builder.build());
        new RecordBatch().wrap(bytes, 0).setLeaderEpoch(leaderEpoch);
        return bytes;
    }

    private static SimpleRecord[] records(long timestampMs, byte[]... values) {
        SimpleRecord[] records = new SimpleRecord[values.length];
        for (int i = 0; i < values.length; i++) records[i] = new SimpleRecord(timestampMs, values[i]);
        return records;
    }

    private static ByteBuffer direct(MemoryRecords records) {
        ByteBuffer bytes = ByteBuffer.allocateDirect(records.sizeInBytes());
        return bytes.put(records.buffer().duplicate()).flip();
    }
}
