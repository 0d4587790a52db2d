package io.tidemark.replication.replica;

import io.tidemark.common.port.IoAction;
import io.tidemark.replication.directory.LogChunkCopier;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogMove;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The copy that a move builds in the target directory. The methods that return work take what it needs from the log,
 * on the shard; the work itself runs on an I/O thread. Owned by the shard.
 */
final class MoveCopy {
    /** The bytes that must stay free on the target's disk: a full disk takes all its logs offline. */
    static final long SPARE_BYTES = 64L << 20;

    private final LogMove move;
    private final LogChunkCopier copier;
    private final BackgroundCopyThrottle throttle;

    /** The lowest offset to which the log was truncated since the last chunk, and whether it was emptied. */
    private long truncatedTo = Long.MAX_VALUE;
    private boolean wasEmptied;

    MoveCopy(LogMove move, BackgroundCopyThrottle throttle) {
        this.move = move;
        this.copier = new LogChunkCopier(move);
        this.throttle = throttle;
    }

    /** The files of the copy. */
    LogMove move() {
        return move;
    }

    LogDirectory target() {
        return move.target();
    }

    long logEndOffset() {
        return move.logEndOffset();
    }

    long unflushedBytes() {
        return copier.unflushedBytes();
    }

    /** Blocks. */
    void flush() {
        copier.flush();
    }

    /** Finds the next chunk. Appending verifies it; after that has failed, {@code verify} finds the damage here. */
    LogRead nextChunk(PartitionLog log, boolean verify) {
        return verify ? log.read(logEndOffset(), Long.MAX_VALUE, LogChunkCopier.CHUNK_BYTES, true)
                : log.locate(logEndOffset(), LogChunkCopier.CHUNK_BYTES);
    }

    /** Returns the work that appends a chunk and releases it. */
    IoAction append(PartitionLog log, LogRegion chunk) {
        throttle.copied(chunk.bytes());
        long start = log.logStartOffset();
        long highWatermark = log.highWatermark();
        return () -> {
            requireFreeSpace(chunk);
            copier.copy(chunk);
            move.updateOffsets(start, highWatermark);
        };
    }

    private void requireFreeSpace(LogRegion chunk) throws IOException {
        long free = move.usableBytes();
        long spare = Math.max(SPARE_BYTES, target().space().reserveBytes());
        if (free - chunk.bytes() >= spare)
            return;
        chunk.release();
        throw new LogMove.LogMoveAbortedException(
                "only " + free + " bytes are free there, and " + spare + " must remain free");
    }

    /** Called when the log may have been truncated. */
    void logTruncated(PartitionLog log) {
        truncatedTo = Math.min(truncatedTo, log.logEndOffset());
        wasEmptied |= log.logStartOffset() == log.logEndOffset();
    }

    /** Returns, once, the work that truncates the copy like the log; null if the copy has nothing to lose. */
    @Nullable
    IoAction takeTruncation(PartitionLog log) {
        long end = truncatedTo;
        boolean all = wasEmptied;
        truncatedTo = Long.MAX_VALUE;
        wasEmptied = false;
        if (all)
            return restart(log);
        return end < logEndOffset() ? () -> move.truncateTo(end) : null;
    }

    /** Returns the work that empties the copy, which then continues at the start of the log. */
    IoAction restart(PartitionLog log) {
        return move.restart(log)::run;
    }

    /** Blocks reads of the log, which must be copied completely, and returns the work that replaces it. */
    IoAction replacement(PartitionLog log, LogDirectory from)
            throws LogMove.LogMoveAbortedException {
        move.verifyComplete(log);
        log.hold();
        long start = log.logStartOffset();
        long highWatermark = log.highWatermark();
        return () -> {
            move.updateOffsets(start, highWatermark);
            move.replaceLog(log, from);
        };
    }
}
