package io.tidemark.broker.produce;

import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * Finds the single record batch of format 2 that a producer sends for a partition. Trailing bytes that are not a
 * complete batch are dropped, as in Kafka; a second batch is refused.
 */
public final class BatchFrame {
    private static final int LENGTH_AT = 8;
    private static final int MAGIC_AT = 16;
    private static final int ATTRIBUTES_AT = 21;
    private static final int PRODUCER_ID_AT = 43;
    private static final int PRODUCER_EPOCH_AT = 51;
    private static final int CODEC_MASK = 0x07;
    private static final int TRANSACTIONAL = 0x10;

    /** The minimum value of the length field, in the oldest format. */
    private static final int MIN_LENGTH = 14;

    /** The first version of Produce that supports zstd (KIP-110). */
    private static final short FIRST_WITH_ZSTD = 7;

    /** The content at a position where a batch may start. */
    private sealed interface Found {
        /** A complete batch. */
        record Whole(byte magic, int size) implements Found {}

        /** Nothing, or an incomplete batch. */
        enum Nothing implements Found { INSTANCE }

        /** Bytes that cannot be the start of a batch. */
        record Malformed(String why) implements Found {}
    }

    private BatchFrame() {}

    /**
     * Finds the batch.
     *
     * @param version the version of the Produce request
     */
    public static BatchValidation find(@Nullable BaseRecords records, short version) {
        if (!(records instanceof MemoryRecords inMemory))
            return new BatchValidation.Invalid(Errors.INVALID_RECORD,
                    "The records of the partition are null.");
        ByteBuffer bytes = inMemory.buffer(); // a duplicate
        return switch (at(bytes, bytes.position())) {
            case Found.Nothing _ -> new BatchValidation.Invalid(Errors.INVALID_RECORD,
                    "The %d bytes for the partition contain no complete batch."
                            .formatted(bytes.remaining()));
            case Found.Malformed(String why) -> new BatchValidation.Invalid(Errors.CORRUPT_MESSAGE, why);
            case Found.Whole(byte magic, int size) -> check(bytes, magic, size, version);
        };
    }

    private static BatchValidation check(ByteBuffer bytes, byte magic, int size, short version) {
        if (magic != RecordBatch.MAGIC)
            return new BatchValidation.Invalid(Errors.INVALID_RECORD,
                    "The batch has format " + magic + "; only format 2 is supported.");
        if (size < RecordBatch.HEADER_BYTES)
            return new BatchValidation.Invalid(Errors.CORRUPT_MESSAGE,
                    "The batch declares %d bytes, less than its header of %d.".formatted(size,
                            RecordBatch.HEADER_BYTES));
        if (version < FIRST_WITH_ZSTD && codec(bytes) == CompressionType.ZSTD.id)
            return new BatchValidation.Invalid(Errors.UNSUPPORTED_COMPRESSION_TYPE,
                    "Batches with zstd require Produce version 7 or later.");
        int start = bytes.position();
        return switch (at(bytes, start + size)) {
            case Found.Nothing _ -> new BatchValidation.Valid(bytes.limit(start + size));
            case Found.Malformed(String why) -> new BatchValidation.Invalid(Errors.CORRUPT_MESSAGE, why);
            case Found.Whole _ -> new BatchValidation.Invalid(Errors.INVALID_RECORD,
                    "A request must have exactly one batch for each partition.");
        };
    }

    private static Found at(ByteBuffer bytes, int start) {
        int left = bytes.limit() - start;
        if (left < RecordBatch.LENGTH_PREFIX_BYTES)
            return Found.Nothing.INSTANCE;
        int length = bytes.getInt(start + LENGTH_AT);
        if (length < MIN_LENGTH)
            return new Found.Malformed("A batch declares %d bytes, less than the minimum of %d."
                    .formatted(length, MIN_LENGTH));
        if (left <= MAGIC_AT)
            return Found.Nothing.INSTANCE;
        byte magic = bytes.get(start + MAGIC_AT);
        if (magic < 0 || magic > RecordBatch.MAGIC)
            return new Found.Malformed("A batch has format " + magic + ", which is unknown.");
        return length > left - RecordBatch.LENGTH_PREFIX_BYTES ? Found.Nothing.INSTANCE
                : new Found.Whole(magic, length + RecordBatch.LENGTH_PREFIX_BYTES);
    }

    static int codec(ByteBuffer batch) {
        return attributes(batch) & CODEC_MASK;
    }

    private static short attributes(ByteBuffer batch) {
        return batch.getShort(batch.position() + ATTRIBUTES_AT);
    }

    /** Returns whether a valid batch is part of a producer's transaction. */
    public static boolean isOfTransaction(ByteBuffer batch) {
        return (attributes(batch) & TRANSACTIONAL) != 0 && producerId(batch) >= 0;
    }

    /** Returns the producer id of a valid batch. */
    public static long producerId(ByteBuffer batch) {
        return batch.getLong(batch.position() + PRODUCER_ID_AT);
    }

    /** Returns the producer epoch of a valid batch. */
    public static short producerEpoch(ByteBuffer batch) {
        return batch.getShort(batch.position() + PRODUCER_EPOCH_AT);
    }

    /** Returns whether the records, which need not be valid, start with a batch that has the transactional flag. */
    public static boolean isTransactional(@Nullable BaseRecords records) {
        if (!(records instanceof MemoryRecords inMemory))
            return false;
        ByteBuffer bytes = inMemory.buffer();
        return bytes.remaining() >= RecordBatch.HEADER_BYTES
                && bytes.get(bytes.position() + MAGIC_AT) == RecordBatch.MAGIC
                && (attributes(bytes) & TRANSACTIONAL) != 0;
    }
}
