package io.tidemark.broker.backup.point;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.TopicIdPartition;

/** A leader's log up to a fixed end. No compaction begins while it is read. Methods that throw may block. */
interface CopiedLog {
    /**
     * The state of the log when it was pinned.
     *
     * @param bytes its size, here and in remote storage
     */
    record LogMark(TopicIdPartition id, int leaderEpoch, long startOffset, long endOffset, long bytes) {
        /** Estimates the size of the records from an offset on, as if all had the same size. */
        long bytesFrom(long offset) {
            long count = endOffset - Math.max(offset, startOffset);
            return count <= 0 ? 0 : Math.round((double) bytes * count / (endOffset - startOffset));
        }
    }

    LogMark mark();

    /** Returns whether the record before {@code endOffset} is the one that the leader of this epoch has written. */
    boolean continues(int epoch, long endOffset) throws IOException;

    /** Returns batches from an offset below the end on: at least one, and then possibly a partial one or later ones. */
    ByteBuffer read(long offset) throws IOException;
}
