package io.tidemark.replication.log;

import io.tidemark.replication.log.LogRecovery.CheckpointedOffsets;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The offsets that divide a log. They advance with appends, replication, flushes and deletions; only a truncation or a
 * repair lowers one. Changed by the log's thread. Any thread may read them, for checkpoints and metrics, except for
 * {@link #decidedUpTo}.
 */
final class OffsetBounds {
    private volatile long logStartOffset;
    private volatile long logEndOffset;
    private volatile long highWatermark;
    private volatile long recoveryPoint;
    /** Invariant: {@code recoveryPoint <= durableOffset <= storedOffset <= logEndOffset}. */
    private volatile long durableOffset;
    private volatile long storedOffset;
    private volatile long cleanedUpTo;
    private long decidedUpTo;
    private @Nullable LogPin pin;

    /** An I/O thread raises it; meanwhile the log's thread may have restarted the log at a later offset. */
    private final AtomicLong durableLogStart = new AtomicLong();

    /** Takes the offsets of a log that was opened, and ends at {@code end}. */
    void open(CheckpointedOffsets found, long end) {
        logEndOffset = end;
        logStartOffset = found.logStartOffset();
        durableLogStart.set(logStartOffset);
        highWatermark = found.highWatermark();
        recoveryPoint = found.recoveryPoint();
        durableOffset = recoveryPoint;
        storedOffset = end;
        cleanedUpTo = found.cleanedUpTo();
    }

    /** The first offset that readers may see; at or after the first segment's base offset. */
    long logStartOffset() {
        return logStartOffset;
    }

    /** The log start offset that is on disk. */
    long durableLogStartOffset() {
        return Math.min(durableLogStart.get(), logStartOffset);
    }

    long logEndOffset() {
        return logEndOffset;
    }

    long highWatermark() {
        return highWatermark;
    }

    long recoveryPoint() {
        return recoveryPoint;
    }

    long durableOffset() {
        return durableOffset;
    }

    long storedOffset() {
        return storedOffset;
    }

    long cleanedUpTo() {
        return cleanedUpTo;
    }

    /** The offset below which all transactions have ended, with markers that are synced to disk. */
    long decidedUpTo() {
        return decidedUpTo;
    }

    /** The pin that is held, if any. Only for the log's thread. */
    @Nullable
    LogPin pin() {
        if (pin != null && !pin.isHeld())
            pin = null;
        return pin;
    }

    void setPin(LogPin next) {
        pin = next;
    }

    /** Whether all written records are synced to disk. */
    boolean isFlushed() {
        return recoveryPoint == logEndOffset;
    }

    // ---- forwards: an offset that is not above the current one is ignored

    void advanceLogStartOffset(long offset) {
        if (offset > logStartOffset)
            logStartOffset = offset;
    }

    /** On any thread. */
    void advanceDurableLogStartOffset(long offset) {
        durableLogStart.accumulateAndGet(offset, Math::max);
    }

    /** Returns whether the log end offset has advanced. */
    boolean advanceLogEndOffset(long offset) {
        if (offset <= logEndOffset)
            return false;
        logEndOffset = offset;
        return true;
    }

    /** Advances the high watermark, at most to the log end offset; returns whether it has moved. */
    boolean advanceHighWatermark(long offset) {
        long bounded = Math.min(offset, logEndOffset);
        if (bounded <= highWatermark)
            return false;
        highWatermark = bounded;
        return true;
    }

    void advanceRecoveryPoint(long offset) {
        advanceDurableOffset(offset);
        recoveryPoint = Math.max(recoveryPoint, offset);
    }

    void advanceDurableOffset(long offset) {
        advanceStoredOffset(offset);
        durableOffset = Math.max(durableOffset, offset);
    }

    void advanceStoredOffset(long offset) {
        storedOffset = Math.max(storedOffset, offset);
    }

    void advanceCleanedUpTo(long offset) {
        cleanedUpTo = Math.max(cleanedUpTo, offset);
    }

    void advanceDecidedUpTo(long offset) {
        decidedUpTo = Math.max(decidedUpTo, offset);
    }

    // ---- backwards

    /** Lowers the checkpointed offsets to the end after a coming truncation; returns whether one was above it. */
    boolean prepareTruncation(long end) {
        boolean isLowered = end < recoveryPoint || end < highWatermark || end < logStartOffset
                || end < cleanedUpTo;
        recoveryPoint = Math.min(recoveryPoint, end);
        durableOffset = Math.min(durableOffset, end);
        highWatermark = Math.min(highWatermark, end);
        lowerLogStart(end);
        cleanedUpTo = Math.min(cleanedUpTo, end);
        return isLowered;
    }

    /** As {@link #prepareTruncation}, before all records are removed and the log begins at {@code start}. */
    void prepareFullTruncation(long start) {
        recoveryPoint = 0;
        durableOffset = 0;
        cleanedUpTo = 0;
        highWatermark = Math.min(highWatermark, start);
        lowerLogStart(start);
    }

    /** Lets the log begin at the base offset of its only segment; {@link #truncated} must follow. */
    void restartAt(long start) {
        logStartOffset = start;
        durableLogStart.set(start);
    }

    /** Moves all offsets into a log that now ends at {@code end}. */
    void truncated(long end) {
        logEndOffset = end;
        lowerLogStart(end);
        highWatermark = Math.clamp(highWatermark, logStartOffset, end);
        recoveryPoint = Math.min(recoveryPoint, end);
        durableOffset = Math.min(durableOffset, end);
        storedOffset = end;
        cleanedUpTo = Math.min(cleanedUpTo, end);
        decidedUpTo = 0;
    }

    /** Makes compaction read the records from an offset on again. The log still counts as one that was compacted. */
    void markDirtyFrom(long offset) {
        if (offset < cleanedUpTo)
            cleanedUpTo = Math.max(1, offset);
    }

    private void lowerLogStart(long offset) {
        logStartOffset = Math.min(logStartOffset, offset);
        durableLogStart.accumulateAndGet(offset, Math::min);
    }
}
