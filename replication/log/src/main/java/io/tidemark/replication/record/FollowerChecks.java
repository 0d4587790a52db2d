package io.tidemark.replication.record;

import io.tidemark.replication.record.AppendOutcome.Refused;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Validates the batches of a fetch response before a follower appends any of them. The leader has checked them, but
 * they may have been damaged on the way, or the leader may be faulty.
 */
public final class FollowerChecks {
    private FollowerChecks() {}

    /** Returns the end of the last whole batch in {@code bytes}; a partial one may follow. */
    public static int wholeBatches(ByteBuffer bytes, RecordBatch batch) {
        int at = bytes.position();
        while (bytes.limit() - at >= RecordBatch.HEADER_BYTES) {
            int size = batch.wrap(bytes, at).sizeInBytes();
            if (size < RecordBatch.HEADER_BYTES || size > bytes.limit() - at)
                break;
            at += size;
        }
        return at;
    }

    /** Checks the whole batches up to {@code end}; the first must not begin before {@code nextOffset}. */
    public static @Nullable Refused check(ByteBuffer bytes, int end, RecordBatch batch, long nextOffset,
            int latestEpoch) {
        if (end == bytes.position()) {
            return new Refused(Errors.CORRUPT_MESSAGE, "The leader sent " + bytes.remaining()
                    + " bytes that contain no complete batch.");
        }
        long expected = nextOffset;
        int epoch = latestEpoch;
        for (int at = bytes.position(); at < end; at += batch.sizeInBytes()) {
            batch.wrap(bytes, at);
            if (batch.magic() != RecordBatch.MAGIC || !batch.isIntact() || batch.lastOffsetDelta() < 0) {
                return new Refused(Errors.CORRUPT_MESSAGE, "The leader sent a damaged " + batch + ".");
            }
            if (batch.baseOffset() < expected) {
                return new Refused(Errors.OFFSET_OUT_OF_RANGE,
                        "The leader sent a " + batch + "; the next offset is " + expected + ".");
            }
            if (batch.hasInvalidLeaderEpoch() || (batch.leaderEpoch() >= 0 && batch.leaderEpoch() < epoch)) {
                return new Refused(Errors.FENCED_LEADER_EPOCH,
                        "The leader sent a " + batch + " of epoch " + batch.leaderEpoch() + " after " + epoch
                                + ".");
            }
            expected = batch.nextOffset();
            epoch = Math.max(epoch, batch.leaderEpoch());
        }
        return null;
    }
}
