package io.tidemark.replication.record;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;

/**
 * A view of one record batch (magic 2, KIP-98) in a buffer: the format is the same on the wire, in memory and on disk.
 * A view is reused: {@link #wrap} sets it to the next batch. It reads and writes at absolute positions, and does not
 * change the buffer's position and limit.
 *
 * <pre>
 *   0 baseOffset            int64 | 23 lastOffsetDelta  int32
 *   8 batchLength           int32 | 27 baseTimestamp    int64
 *  12 partitionLeaderEpoch  int32 | 35 maxTimestamp     int64
 *  16 magic                 int8  | 43 producerId       int64
 *  17 crc (of 21 to end)   uint32 | 51 producerEpoch    int16
 *  21 attributes            int16 | 53 baseSequence     int32
 *                                 | 57 recordCount      int32, records from 61
 * </pre>
 *
 * <p>Attributes: bits 0 to 2 the compression codec, bit 3 LogAppendTime, bit 4 transactional, bit 5 control, bit 6 the
 * base timestamp is a delete horizon (KIP-534). The checksum does not cover the base offset and the leader epoch, so a
 * leader sets them without computing it again. Owned by one thread.
 *
 * <p>{@link #wrap} reads the frequently used fields once: reading one from direct memory costs several calls, and
 * appending a small batch needs six of them forty times. Code that changes the bytes without this view's setters must
 * call {@link #wrap} again.
 */
public final class RecordBatch {
    /** The number of bytes before the first record. */
    public static final int HEADER_BYTES = 61;

    /** The number of bytes that {@code batchLength} does not include: the base offset and the length itself. */
    public static final int LENGTH_PREFIX_BYTES = 12;

    /** The only format that is written, introduced by Kafka 0.11. */
    public static final byte MAGIC = 2;

    public static final long NO_PRODUCER_ID = -1L;
    public static final int NO_SEQUENCE = -1;
    public static final long NO_TIMESTAMP = -1L;

    public static final int LENGTH_AT = 8;
    private static final int LEADER_EPOCH_AT = 12;
    public static final int MAGIC_AT = 16;
    private static final int CRC_AT = 17;
    public static final int ATTRIBUTES_AT = 21;
    private static final int LAST_OFFSET_DELTA_AT = 23;
    private static final int BASE_TIMESTAMP_AT = 27;
    private static final int MAX_TIMESTAMP_AT = 35;
    private static final int PRODUCER_ID_AT = 43;
    private static final int PRODUCER_EPOCH_AT = 51;
    private static final int BASE_SEQUENCE_AT = 53;
    private static final int RECORD_COUNT_AT = 57;

    private static final int CODEC_MASK = 0x07;
    private static final int LOG_APPEND_TIME = 0x08;
    private static final int TRANSACTIONAL = 0x10;
    private static final int CONTROL = 0x20;
    private static final int DELETE_HORIZON = 0x40;

    /** The attributes that a producer may set; the others are set by the broker. */
    private static final int PRODUCER_ATTRIBUTES = CODEC_MASK | TRANSACTIONAL;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final CRC32C crc = new CRC32C();
    private ByteBuffer buffer = NOTHING;
    private int start;
    private long baseOffset;
    private int sizeInBytes;
    private int attributes;
    private int lastOffsetDelta;
    private long maxTimestamp;
    private long producerId;

    /** Sets this view to the batch at {@code position}, whose header must be in the buffer. */
    public RecordBatch wrap(ByteBuffer buffer, int position) {
        if (buffer.limit() - position < HEADER_BYTES) {
            throw new IllegalArgumentException(
                    "no batch header in " + (buffer.limit() - position) + " bytes");
        }
        this.buffer = buffer;
        this.start = position;
        this.baseOffset = buffer.getLong(position);
        this.sizeInBytes = buffer.getInt(position + LENGTH_AT) + LENGTH_PREFIX_BYTES;
        this.attributes = buffer.getShort(position + ATTRIBUTES_AT);
        this.lastOffsetDelta = buffer.getInt(position + LAST_OFFSET_DELTA_AT);
        this.maxTimestamp = buffer.getLong(position + MAX_TIMESTAMP_AT);
        this.producerId = buffer.getLong(position + PRODUCER_ID_AT);
        return this;
    }

    /** Returns the producer id of the batch at a buffer's position, without a view. */
    public static long producerId(ByteBuffer batch) {
        return batch.getLong(batch.position() + PRODUCER_ID_AT);
    }

    /** Returns the first sequence number of the batch at a buffer's position, without a view. */
    public static int baseSequence(ByteBuffer batch) {
        return batch.getInt(batch.position() + BASE_SEQUENCE_AT);
    }

    public ByteBuffer buffer() {
        return buffer;
    }

    /** The batch's position in its buffer. */
    public int position() {
        return start;
    }

    /** The bytes after the header of a batch that is wholly in its buffer. */
    public ByteBuffer records() {
        return buffer.slice(start + HEADER_BYTES, sizeInBytes - HEADER_BYTES);
    }

    public long baseOffset() {
        return baseOffset;
    }

    public long lastOffset() {
        return baseOffset() + lastOffsetDelta();
    }

    public long nextOffset() {
        return lastOffset() + 1;
    }

    /** The size of the whole batch in bytes, with its length prefix, as its header has it; not validated. */
    public int sizeInBytes() {
        return sizeInBytes;
    }

    public int leaderEpoch() {
        return buffer.getInt(start + LEADER_EPOCH_AT);
    }

    /** Whether the leader epoch is below the -1 of a batch without one, as after a flip of its sign; the checksum does not cover it. */
    public boolean hasInvalidLeaderEpoch() {
        return leaderEpoch() < -1;
    }

    public byte magic() {
        return buffer.get(start + MAGIC_AT);
    }

    public int attributes() {
        return attributes;
    }

    /** The codec's number, as in Kafka's {@code CompressionType}; 5 to 7 are not assigned. */
    public int codec() {
        return attributes() & CODEC_MASK;
    }

    public boolean isLogAppendTime() {
        return (attributes() & LOG_APPEND_TIME) != 0;
    }

    public boolean isTransactional() {
        return (attributes() & TRANSACTIONAL) != 0;
    }

    public boolean isControl() {
        return (attributes() & CONTROL) != 0;
    }

    public int lastOffsetDelta() {
        return lastOffsetDelta;
    }

    public long baseTimestamp() {
        return buffer.getLong(start + BASE_TIMESTAMP_AT);
    }

    /**
     * The time from which on compaction may delete the batch's tombstones, or its transaction marker (KIP-534);
     * {@link #NO_TIMESTAMP} before its first compaction.
     */
    public long deleteHorizonMs() {
        return (attributes() & DELETE_HORIZON) == 0 ? NO_TIMESTAMP : baseTimestamp();
    }

    public long maxTimestamp() {
        return maxTimestamp;
    }

    /** Whether compaction has removed all records and kept the header. */
    public boolean isEmptied() {
        return sizeInBytes == HEADER_BYTES;
    }

    /**
     * Whether the header's greatest timestamp is below that of the first record. Some producers do not set it (Sarama
     * before 1.45.1), and a broker that did not check it has stored it so.
     */
    public boolean lacksMaxTimestamp() {
        return maxTimestamp < baseTimestamp() && (attributes & (LOG_APPEND_TIME | DELETE_HORIZON)) == 0;
    }

    /** The greatest timestamp, or the first record's if the header {@linkplain #lacksMaxTimestamp lacks it}. */
    public long maxOrBaseTimestamp() {
        return lacksMaxTimestamp() ? baseTimestamp() : maxTimestamp;
    }

    /**
     * The greatest timestamp of the batch's records, as {@link #maxOrBaseTimestamp}; {@link #NO_TIMESTAMP} if
     * compaction has removed them all, although the header still has the old value.
     */
    public long newestRecordMs() {
        return isEmptied() ? NO_TIMESTAMP : maxOrBaseTimestamp();
    }

    public long producerId() {
        return producerId;
    }

    public boolean hasProducerId() {
        return producerId() > NO_PRODUCER_ID;
    }

    public short producerEpoch() {
        return buffer.getShort(start + PRODUCER_EPOCH_AT);
    }

    public int baseSequence() {
        return buffer.getInt(start + BASE_SEQUENCE_AT);
    }

    /** The last record's sequence number, which wraps from 2^31 - 1 to 0; {@link #NO_SEQUENCE} if there is none. */
    public int lastSequence() {
        int first = baseSequence();
        return first == NO_SEQUENCE ? NO_SEQUENCE : sequenceAfter(first, lastOffsetDelta());
    }

    public int recordCount() {
        return buffer.getInt(start + RECORD_COUNT_AT);
    }

    /** Returns the sequence number {@code steps} after {@code sequence}: 0 follows 2^31 - 1. */
    public static int sequenceAfter(int sequence, int steps) {
        return (sequence + steps) & Integer.MAX_VALUE;
    }

    /** Whether the whole batch is in the buffer and its checksum is correct. */
    public boolean isIntact() {
        int size = sizeInBytes();
        return size >= HEADER_BYTES && size <= buffer.limit() - start && storedCrc() == computedCrc();
    }

    public void setBaseOffset(long baseOffset) {
        buffer.putLong(start, baseOffset);
        this.baseOffset = baseOffset;
    }

    public void setLeaderEpoch(int leaderEpoch) {
        buffer.putInt(start + LEADER_EPOCH_AT, leaderEpoch);
    }

    /**
     * Whether the header of a producer's batch is correct: it has the greatest timestamp of the records, and no
     * attribute that only a broker may set.
     */
    public boolean hasValidProducerHeader(long newestRecordMs) {
        return maxTimestamp == newestRecordMs && (attributes & ~PRODUCER_ATTRIBUTES) == 0;
    }

    /** Corrects these fields of the header, and updates the checksum. */
    public void correctProducerHeader(long newestRecordMs) {
        setTimestamp(attributes & PRODUCER_ATTRIBUTES, newestRecordMs);
    }

    /** Sets the broker's time as the batch's timestamp, and updates the checksum. */
    public void setLogAppendTime(long timestampMs) {
        setTimestamp(attributes | LOG_APPEND_TIME, timestampMs);
    }

    /** Shortens the range of offsets, and updates the checksum. */
    void setLastOffset(long lastOffset) {
        lastOffsetDelta = Math.toIntExact(lastOffset - baseOffset);
        buffer.putInt(start + LAST_OFFSET_DELTA_AT, lastOffsetDelta);
        buffer.putInt(start + CRC_AT, computedCrc());
    }

    /** Adapts a copied header to the records that follow it up to the buffer's limit, and updates the checksum. */
    void describeRecords(int count, int codec, long baseTimestampMs, boolean isDeleteHorizon,
            long maxTimestampMs) {
        sizeInBytes = buffer.limit() - start;
        buffer.putInt(start + LENGTH_AT, sizeInBytes - LENGTH_PREFIX_BYTES);
        buffer.putLong(start + BASE_TIMESTAMP_AT, baseTimestampMs);
        buffer.putInt(start + RECORD_COUNT_AT, count);
        int kept = attributes & (LOG_APPEND_TIME | TRANSACTIONAL | CONTROL);
        setTimestamp(kept | codec | (isDeleteHorizon ? DELETE_HORIZON : 0), maxTimestampMs);
    }

    private void setTimestamp(int attributes, long timestampMs) {
        this.attributes = attributes;
        maxTimestamp = timestampMs;
        buffer.putShort(start + ATTRIBUTES_AT, (short) attributes);
        buffer.putLong(start + MAX_TIMESTAMP_AT, timestampMs);
        buffer.putInt(start + CRC_AT, computedCrc());
    }

    public int storedCrc() {
        return buffer.getInt(start + CRC_AT);
    }

    private int computedCrc() {
        int position = buffer.position();
        int limit = buffer.limit();
        buffer.limit(start + sizeInBytes()).position(start + ATTRIBUTES_AT);
        crc.reset();
        crc.update(buffer);
        buffer.limit(limit).position(position);
        return (int) crc.getValue();
    }

    @Override
    public String toString() {
        return "batch of " + recordCount() + " records at offset " + baseOffset() + ", " + sizeInBytes()
                + " bytes";
    }

    /** Returns a batch without records, which takes up a range of offsets. */
    public static ByteBuffer withoutRecords(long baseOffset, long lastOffset, int leaderEpoch) {
        ByteBuffer empty = ByteBuffer.allocate(HEADER_BYTES);
        DefaultRecordBatch.writeEmptyHeader(empty, MAGIC, NO_PRODUCER_ID, (short) -1, NO_SEQUENCE, baseOffset,
                lastOffset, leaderEpoch, TimestampType.CREATE_TIME, NO_TIMESTAMP, false, false);
        return empty.flip();
    }
}
