package io.tidemark.replication.request;

import io.tidemark.replication.checkpoint.EpochEndOffset;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A leader's response to a follower's fetch, for one partition.
 *
 * @param diverging where the logs diverge, or null
 * @param records batches as they are in the leader's log, the last one possibly incomplete. The caller owns the
 *     buffer and must not change it until the end of the shard's turn
 */
public record LeaderResponse(Errors error, long highWatermark, long logStartOffset,
        @Nullable EpochEndOffset diverging, ByteBuffer records) {
    /** Returns a copy that owns its records. */
    public LeaderResponse copy() {
        ByteBuffer copied = ByteBuffer.allocateDirect(records.remaining()).put(records.duplicate()).flip();
        return new LeaderResponse(error, highWatermark, logStartOffset, diverging, copied);
    }
}
