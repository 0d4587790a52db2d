package io.tidemark.replication.log;

import io.tidemark.replication.log.segment.Segment;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Finds the part of a log that can be compacted and has not been yet: whole closed segments whose records are all
 * replicated, flushed, old enough, and of transactions that have ended. Rolls the active segment when it is old enough,
 * since nothing else rolls it if nobody writes to the log. Owned by the log's thread.
 */
final class DirtySearch {
    private final LogState state;
    private final LogAppender appender;
    private final LogConfig.Compaction config;
    private final long nowMs;

    DirtySearch(LogState state, LogAppender appender, long nowMs) {
        this.state = state;
        this.appender = appender;
        this.config = state.config.compaction();
        this.nowMs = nowMs;
    }

    /** Returns that part, or null if there is none or it is too small for the log's configuration. */
    @Nullable
    DirtyPart find() throws IOException {
        DirtyPart part = search();
        // Compaction would take a transaction that its index lacks for a committed one.
        return part != null && AbortedTransactions.completeIndexes(state) ? part : null;
    }

    private @Nullable DirtyPart search() throws IOException {
        if (!config.isOn() || state.isCleaning || state.cleaningPausedUntilMs > nowMs || state.held)
            return null;
        appender.rollIfAged(nowMs);
        if (state.hasLostStart())
            return null; // a repair could bring back records whose tombstones compaction has removed
        int first = Math.max(0, state.segments.floor(state.cleanedUpTo));
        int end = end(first);
        if (end <= first)
            return dueTombstones();
        long dirtyBytes = bytes(first, end);
        if (dirtyBytes == 0)
            return null;
        long from = Math.max(state.cleanedUpTo, state.segments.get(first).baseOffset());
        DirtyPart part = new DirtyPart(from, state.segments.get(end).baseOffset(), bytes(0, first),
                dirtyBytes, isOverdue(first));
        return part.isOverdue() || part.ratio() >= config.minCleanableRatio() ? part : null;
    }

    /**
     * Returns the last closed segment again if the whole log is compacted and the retention of its tombstones has
     * expired: nothing else would remove them while nobody writes to the log.
     */
    private @Nullable DirtyPart dueTombstones() {
        boolean isDue = nowMs >= state.tombstonesDueMs && state.cleanedUpTo >= state.logEndOffset;
        int last = state.segments.count() - 2;
        if (!isDue || last < 0 || state.segments.get(last).size() == 0)
            return null;
        return new DirtyPart(state.segments.get(last).baseOffset(), state.segments.active().baseOffset(),
                bytes(0, last), bytes(last, last + 1), true);
    }

    /** Returns the index of the first segment from {@code first} on that cannot be compacted. */
    private int end(int first) throws IOException {
        long stable = state.producers.lastStableOffset(state.logStartOffset, state.highWatermark);
        long bound = Math.min(stable, Math.min(state.recoveryPoint, state.decidedUpTo));
        int end = first;
        while (end < state.segments.count() - 1 && state.segments.get(end + 1).baseOffset() <= bound
                && isOldEnough(state.segments.get(end)))
            end++;
        return end;
    }

    private boolean isOldEnough(Segment segment) throws IOException {
        return config.minLagMs() <= 0 || nowMs - segment.timestamps().newestMs() >= config.minLagMs();
    }

    private boolean isOverdue(int first) throws IOException {
        if (config.maxLagMs() == Long.MAX_VALUE)
            return false;
        return nowMs - state.segments.get(first).timestamps().oldestMs() > config.maxLagMs();
    }

    private long bytes(int from, int to) {
        long bytes = 0;
        for (int i = from; i < to; i++) bytes += state.segments.get(i).size();
        return bytes;
    }
}
