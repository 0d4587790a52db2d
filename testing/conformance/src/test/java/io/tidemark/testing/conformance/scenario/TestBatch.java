package io.tidemark.testing.conformance.scenario;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/** Builds a record batch, and corrupts the bytes of one. */
public final class TestBatch {
    /** The timestamp of the first record: a fixed one, so that it can be compared. */
    public static final long T0 = 1_700_000_000_000L;

    // The positions of the fields in a batch of version 2.
    public static final int LENGTH = 8;
    public static final int MAGIC = 16;
    public static final int CRC = 17;
    public static final int ATTRIBUTES = 21;
    public static final int LAST_DELTA = 23;
    public static final int BASE_TIMESTAMP = 27;
    public static final int MAX_TIMESTAMP = 35;
    public static final int PRODUCER_ID = 43;
    public static final int SEQUENCE = 53;
    public static final int COUNT = 57;
    public static final int BODY = 61;

    private static final int CONTROL_FLAG = 0x20;
    private static final int INITIAL_BUFFER_BYTES = 1024;

    private final List<SimpleRecord> records = new ArrayList<>();
    private Compression compression = Compression.NONE;
    private long baseOffset;
    private long producerId = RecordBatch.NO_PRODUCER_ID;
    private short producerEpoch = RecordBatch.NO_PRODUCER_EPOCH;
    private int sequence = RecordBatch.NO_SEQUENCE;
    private int leaderEpoch = RecordBatch.NO_PARTITION_LEADER_EPOCH;
    private byte magic = RecordBatch.CURRENT_MAGIC_VALUE;
    private TimestampType timestampType = TimestampType.CREATE_TIME;
    private boolean isTransactional;

    /** Returns a batch of the values, with the keys {@code k0}, {@code k1} and so on. */
    public static TestBatch of(String... values) {
        TestBatch batch = new TestBatch();
        for (String value : values)
            batch.add("k" + batch.records.size(), value);
        return batch;
    }

    public TestBatch add(@Nullable String key, @Nullable String value, Header... headers) {
        return add(T0 + records.size(), key, value, headers);
    }

    public TestBatch add(long timestamp, @Nullable String key, @Nullable String value, Header... headers) {
        records.add(new SimpleRecord(timestamp, key == null ? null : key.getBytes(StandardCharsets.UTF_8),
                value == null ? null : value.getBytes(StandardCharsets.UTF_8), headers));
        return this;
    }

    public TestBatch with(CompressionType codec) {
        compression = Compression.of(codec).build();
        return this;
    }

    public TestBatch baseOffset(long offset) {
        baseOffset = offset;
        return this;
    }

    public TestBatch producer(long id, int epoch, int baseSequence) {
        producerId = id;
        producerEpoch = (short) epoch;
        sequence = baseSequence;
        return this;
    }

    public TestBatch transactional() {
        isTransactional = true;
        return this;
    }

    public TestBatch leaderEpoch(int epoch) {
        leaderEpoch = epoch;
        return this;
    }

    public TestBatch magic(int version) {
        magic = (byte) version;
        return this;
    }

    public TestBatch timestampType(TimestampType type) {
        timestampType = type;
        return this;
    }

    public MemoryRecords build() {
        try (MemoryRecordsBuilder builder = new MemoryRecordsBuilder(
                ByteBuffer.allocate(INITIAL_BUFFER_BYTES), magic,
                compression, timestampType, baseOffset, T0, producerId, producerEpoch, sequence,
                isTransactional,
                false, leaderEpoch, Integer.MAX_VALUE)) {
            records.forEach(builder::append);
            return builder.build();
        }
    }

    public byte[] bytes() {
        ByteBuffer buffer = build().buffer();
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    /** Returns the bytes with the flag of a control batch, though the records are ordinary ones. */
    public byte[] bytesAsControl() {
        return patchShort(bytes(), ATTRIBUTES, CONTROL_FLAG);
    }

    /** Returns the bytes as records, whether they are valid or not. */
    public static MemoryRecords raw(byte[]... parts) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (byte[] part : parts)
            bytes.writeBytes(part);
        return MemoryRecords.readableRecords(ByteBuffer.wrap(bytes.toByteArray()));
    }

    /** Overwrites a field in place, and corrects the checksum. */
    public static byte[] patchShort(byte[] batch, int position, int value) {
        ByteBuffer.wrap(batch).putShort(position, (short) value);
        return withChecksum(batch);
    }

    public static byte[] patchInt(byte[] batch, int position, int value) {
        ByteBuffer.wrap(batch).putInt(position, value);
        return withChecksum(batch);
    }

    public static byte[] patchLong(byte[] batch, int position, long value) {
        ByteBuffer.wrap(batch).putLong(position, value);
        return withChecksum(batch);
    }

    private static byte[] withChecksum(byte[] batch) {
        CRC32C crc = new CRC32C();
        crc.update(batch, ATTRIBUTES, batch.length - ATTRIBUTES);
        ByteBuffer.wrap(batch).putInt(CRC, (int) crc.getValue());
        return batch;
    }
}
