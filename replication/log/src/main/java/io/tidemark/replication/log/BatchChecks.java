package io.tidemark.replication.log;

import io.tidemark.replication.log.LogConfig.Acceptance;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.AppendOutcome.Refused;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Validates a batch before a leader appends it: everything that can be checked with the header and the checksum, with
 * an error code for each violation. Does not decompress or read records. Owned by one thread.
 */
final class BatchChecks {
    private static final int HIGHEST_CODEC = 4;

    private BatchChecks() {}

    /** Checks that {@code bytes} is exactly one batch, as far as its frame shows. */
    static @Nullable Refused checkFrame(ByteBuffer bytes) {
        int length = bytes.remaining();
        if (length < RecordBatch.HEADER_BYTES) {
            return refuse(Errors.CORRUPT_MESSAGE,
                    "The records end within the batch's header, after " + length + " bytes.");
        }
        byte magic = bytes.get(bytes.position() + RecordBatch.MAGIC_AT);
        if (magic != RecordBatch.MAGIC) {
            return refuse(Errors.INVALID_RECORD,
                    "The batch has format " + magic + "; only format 2 is supported.");
        }
        int size = bytes.getInt(bytes.position() + RecordBatch.LENGTH_AT) + RecordBatch.LENGTH_PREFIX_BYTES;
        if (size < RecordBatch.HEADER_BYTES || size > length) {
            return refuse(Errors.CORRUPT_MESSAGE,
                    "The batch declares " + size + " bytes; " + length + " were sent.");
        }
        if (size < length) {
            return refuse(Errors.INVALID_RECORD,
                    "A request must have exactly one batch for each partition.");
        }
        return null;
    }

    /** Checks a batch that has passed {@link #checkFrame}. */
    static @Nullable Refused check(RecordBatch batch, AppendOrigin origin, LogConfig config, long nowMs) {
        int size = batch.sizeInBytes();
        Acceptance acceptance = config.acceptance();
        if (size > acceptance.maxMessageBytes() && !origin.endsTransactions()) {
            return refuse(Errors.MESSAGE_TOO_LARGE,
                    "The batch has " + size + " bytes; max.message.bytes is " + acceptance.maxMessageBytes()
                            + ".");
        }
        if (size > config.rolling().segmentBytes()) {
            return refuse(Errors.RECORD_LIST_TOO_LARGE,
                    "The batch has " + size + " bytes; segment.bytes is " + config.rolling().segmentBytes()
                            + ".");
        }
        if (!batch.isIntact())
            return refuse(Errors.CORRUPT_MESSAGE, "The batch's checksum is wrong.");
        Refused refused = checkCounts(batch);
        if (refused == null && origin == AppendOrigin.CLIENT)
            refused = checkClient(batch);
        if (refused == null && !acceptance.logAppendTime() && !origin.endsTransactions())
            refused = checkTimestamps(batch, acceptance, nowMs);
        return refused;
    }

    private static @Nullable Refused checkCounts(RecordBatch batch) {
        int count = batch.recordCount();
        if (count <= 0 || batch.lastOffsetDelta() != count - 1) {
            return refuse(Errors.INVALID_RECORD, "The batch declares " + count
                    + " records, but its last offset delta is " + batch.lastOffsetDelta() + ".");
        }
        if (batch.codec() > HIGHEST_CODEC) {
            return refuse(Errors.INVALID_RECORD,
                    "The batch has the unknown compression codec " + batch.codec() + ".");
        }
        return null;
    }

    private static @Nullable Refused checkClient(RecordBatch batch) {
        if (batch.baseOffset() != 0) {
            return refuse(Errors.INVALID_RECORD,
                    "The batch has the base offset " + batch.baseOffset() + "; a producer sends 0.");
        }
        if (batch.isControl())
            return refuse(Errors.INVALID_RECORD, "A producer may not write control records.");
        if (batch.hasProducerId() && batch.baseSequence() < 0) {
            return refuse(Errors.INVALID_RECORD, "The batch of producer " + batch.producerId()
                    + " has the sequence number " + batch.baseSequence() + ".");
        }
        if (batch.isTransactional() && !batch.hasProducerId()) {
            return refuse(Errors.INVALID_RECORD, "A transactional batch needs a producer id.");
        }
        return null;
    }

    /** Checks the greatest timestamp only; the others are checked where the records are read. */
    private static @Nullable Refused checkTimestamps(RecordBatch batch, Acceptance acceptance, long nowMs) {
        long newest = batch.maxTimestamp();
        if (newest == RecordBatch.NO_TIMESTAMP)
            return null;
        if (newest - nowMs > acceptance.timestampAfterMaxMs()) {
            return refuse(Errors.INVALID_TIMESTAMP, "The timestamp " + newest + " is more than "
                    + acceptance.timestampAfterMaxMs()
                    + " ms (message.timestamp.after.max.ms) after the broker's time.");
        }
        if (nowMs - newest > acceptance.timestampBeforeMaxMs()) {
            return refuse(Errors.INVALID_TIMESTAMP, "The timestamp " + newest + " is more than "
                    + acceptance.timestampBeforeMaxMs()
                    + " ms (message.timestamp.before.max.ms) before the broker's time.");
        }
        return null;
    }

    private static Refused refuse(Errors error, String sentence) {
        return new Refused(error, sentence);
    }
}
