package io.tidemark.replication.log;

import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.log.segment.SegmentBatchReader.SourceSegment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.log.segment.SegmentList;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A log's side of compaction: what is due, and how the last one has ended. Only whole closed segments are compacted
 * whose records are all replicated, flushed, old enough, and of transactions that have ended. Owned by the log's thread.
 */
public final class LogCompaction {
    private final SegmentFiles files;
    private final SegmentList segments;
    private final OffsetBounds offsets;
    private final LogIntegrity integrity;
    private final AbortedTransactions aborted;
    private final LogProducers producers;
    private final LogAppender appender;
    private final Supplier<LogConfig> config;

    /** When compaction may remove the tombstones that the last one had to keep; unknown after a restart. */
    private long tombstonesDueMs = Long.MAX_VALUE;

    /** The wall-clock time before which no compaction is tried, because the last one has failed. */
    private long pausedUntilMs;

    LogCompaction(SegmentFiles files, SegmentList segments, OffsetBounds offsets, LogIntegrity integrity,
            AbortedTransactions aborted, LogProducers producers, LogAppender appender,
            Supplier<LogConfig> config) {
        this.files = files;
        this.segments = segments;
        this.offsets = offsets;
        this.integrity = integrity;
        this.aborted = aborted;
        this.producers = producers;
        this.appender = appender;
        this.config = config;
    }

    /** Keeps the segments in the log until {@link #end}; returns their files, for use on other threads. */
    public SegmentFiles begin() {
        segments.pin();
        return files.forRewrite();
    }

    /** Returns all segments, in ascending order. */
    public List<SourceSegment> segments() {
        List<SourceSegment> all = new ArrayList<>(segments.count());
        for (int i = 0; i < segments.count(); i++) {
            long end = i + 1 < segments.count() ? segments.get(i + 1).baseOffset() : offsets.logEndOffset();
            all.add(new SourceSegment(segments.get(i).baseOffset(), end, segments.get(i).size()));
        }
        return all;
    }

    /** Called when everything below an offset has been compacted. */
    public void completed(long endOffset) {
        offsets.advanceCleanedUpTo(endOffset);
    }

    /** Schedules a compaction for the tombstones that the last one had to keep. */
    public void removeTombstonesAt(long wallMs) {
        tombstonesDueMs = wallMs;
    }

    public void pauseUntil(long wallMs) {
        pausedUntilMs = wallMs;
    }

    public void end() {
        segments.unpin();
    }

    /** Called after a repair, with the first restored offset: another replica may not have compacted its records. */
    void repaired(long fromOffset) {
        offsets.markDirtyFrom(fromOffset);
        pausedUntilMs = 0;
    }

    /**
     * As {@link PartitionLog#dirtyPart}. Rolls the active segment when it is old enough, since nothing else rolls that
     * of an idle log.
     */
    @Nullable
    DirtyPart dirtyPart() throws IOException {
        DirtyPart part = search(files.environment().clock().agreedMs());
        // Compaction would take a transaction that its index lacks for a committed one.
        return part != null && aborted.completeIndexes() ? part : null;
    }

    private @Nullable DirtyPart search(long nowMs) throws IOException {
        if (!settings().isOn() || segments.isPinned() || offsets.pin() != null || pausedUntilMs > nowMs)
            return null;
        appender.rollIfAged(nowMs);
        if (integrity.hasLostStart())
            return null; // a repair could bring back records whose tombstones compaction has removed
        int first = Math.max(0, segments.floor(offsets.cleanedUpTo()));
        int end = firstUncleanable(first, nowMs);
        if (end <= first)
            return dueTombstones(nowMs);
        long dirtyBytes = segments.size(first, end);
        if (dirtyBytes == 0)
            return null;
        long from = Math.max(offsets.cleanedUpTo(), segments.get(first).baseOffset());
        DirtyPart part = new DirtyPart(from, segments.get(end).baseOffset(), segments.size(0, first),
                dirtyBytes, isOverdue(first, nowMs));
        return part.isOverdue() || part.ratio() >= settings().minCleanableRatio() ? part : null;
    }

    /**
     * Returns the last closed segment again if the whole log is compacted and the retention of its tombstones has
     * expired: nothing else would remove them from an idle log.
     */
    private @Nullable DirtyPart dueTombstones(long nowMs) {
        boolean isDue = nowMs >= tombstonesDueMs && offsets.cleanedUpTo() >= offsets.logEndOffset();
        int last = segments.count() - 2;
        if (!isDue || last < 0 || segments.get(last).size() == 0)
            return null;
        return new DirtyPart(segments.get(last).baseOffset(), segments.active().baseOffset(),
                segments.size(0, last), segments.size(last, last + 1), true);
    }

    /** Returns the index of the first segment from {@code first} on that cannot be compacted. */
    private int firstUncleanable(int first, long nowMs) throws IOException {
        long stable = producers.lastStableOffset();
        long bound = Math.min(stable, Math.min(offsets.recoveryPoint(), offsets.decidedUpTo()));
        int end = first;
        while (end < segments.count() - 1 && segments.get(end + 1).baseOffset() <= bound
                && isOldEnough(segments.get(end), nowMs))
            end++;
        return end;
    }

    private boolean isOldEnough(Segment segment, long nowMs) throws IOException {
        long lagMs = settings().minLagMs();
        return lagMs <= 0 || (nowMs - segment.timestamps().newestMs() >= lagMs
                && (!settings().isFromArrival() || nowMs - segment.timestamps().modifiedMs() >= lagMs));
    }

    private boolean isOverdue(int first, long nowMs) throws IOException {
        if (settings().maxLagMs() == Long.MAX_VALUE)
            return false;
        return nowMs - segments.get(first).timestamps().oldestMs() > settings().maxLagMs();
    }

    private LogConfig.Compaction settings() {
        return config.get().compaction();
    }
}
