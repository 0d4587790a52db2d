package io.tidemark.replication.log;

import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.log.LogConfig.CopyLag;
import io.tidemark.replication.log.LogConfig.Retention;
import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.log.segment.SegmentList;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes old segments from a log: whole closed ones, oldest first, and only below the high watermark and the recovery
 * point. Rolls the active segment first if none of its records are to be kept. Owned by the log's thread.
 */
final class LogRetention {
    private static final Logger LOG = LoggerFactory.getLogger(LogRetention.class);

    private final SegmentFiles files;
    private final SegmentList segments;
    private final LeaderEpochs epochs;
    private final OffsetBounds offsets;
    private final UnsyncedChanges unsynced;
    private final LogProducers producers;
    private final LogAppender appender;
    private final Supplier<LogConfig> config;

    /** Deletions of removed segments whose files may still have their original names. */
    private final List<SegmentDeletion> deletions = new ArrayList<>(0);

    /** The offset below which everything is known to be in remote storage; 0 unless this replica leads. */
    private long copiedUpTo;

    private boolean awaitsFlush;

    LogRetention(SegmentFiles files, SegmentList segments, LeaderEpochs epochs, OffsetBounds offsets,
            UnsyncedChanges unsynced, LogProducers producers, LogAppender appender,
            Supplier<LogConfig> config) {
        this.files = files;
        this.segments = segments;
        this.epochs = epochs;
        this.offsets = offsets;
        this.unsynced = unsynced;
        this.producers = producers;
        this.appender = appender;
        this.config = config;
    }

    /** As {@link PartitionLog#applyRetention}. */
    SegmentDeletion apply() throws IOException {
        long nowMs = nowMs();
        Retention retention = config.get().retention();
        rollIfAllExpired(retention, nowMs);
        if (mustBeCopied())
            rollForUpload(nowMs);
        int deleted = belowLogStart();
        int old = mustBeCopied() ? 0 : olderThan(retention, nowMs);
        int large = mustBeCopied() ? 0 : beyondSize(retention);
        int expired = Math.max(deleted, Math.max(old, large));
        awaitsFlush = expired > 0 && segments.get(expired).baseOffset() > durableUpTo();
        int n = Math.min(Math.max(expired, copied(nowMs)), removable());
        if (n == 0)
            return deletionOf(List.of());
        return removeFirst(n, n <= deleted ? belowStart()
                : n <= old ? tooOld(n) : n <= expired ? tooLarge() : "they are in remote storage");
    }

    /** Whether the last {@link #apply} has found expired segments that were not flushed. */
    boolean awaitsFlush() {
        return awaitsFlush;
    }

    /**
     * Returns whether expired segments stay until they are in remote storage, where they expire with those before them.
     * Otherwise readers of these would meet a gap.
     */
    private boolean mustBeCopied() {
        return config.get().tiering().isUploading();
    }

    /** Rolls the active segment of a log that nobody writes to, since only closed ones are copied. */
    private void rollForUpload(long nowMs) throws IOException {
        appender.rollIfAged(nowMs);
        Segment active = segments.active();
        if (active.size() > 0 && isOld(active, config.get().tiering().local(), nowMs) && closed() == 0)
            appender.roll();
    }

    /** As {@link PartitionLog#isDueForUpload}. */
    boolean isDueForUpload(long baseOffset) throws IOException {
        long nowMs = nowMs();
        int index = segments.floor(baseOffset);
        if (!mustBeCopied() || index >= closed()
                || segments.get(index + 1).baseOffset() > Math.min(producers.lastStableOffset(),
                        durableUpTo()))
            return false;
        CopyLag lag = config.get().tiering().lag();
        return lag.isNone() || index < beyondLocalRetention(nowMs)
                || (lag.ms() > 0 && nowMs - segments.get(index).timestamps().newestMs() >= lag.ms())
                || (lag.bytes() > 0 && segments.size(index + 1, segments.count()) >= lag.bytes());
    }

    /** As {@link PartitionLog#backlogEndOffset}. */
    long backlogEndOffset() throws IOException {
        long nowMs = nowMs();
        return segments.get(mustBeCopied() ? beyondLocalRetention(nowMs) : 0).baseOffset();
    }

    private int beyondLocalRetention(long nowMs) throws IOException {
        Retention local = config.get().tiering().local();
        return Math.max(olderThan(local, nowMs), beyondSize(local));
    }

    /** Returns how many of the first segments are in remote storage and need not stay here. */
    private int copied(long nowMs) throws IOException {
        if (!config.get().tiering().isOn())
            return 0;
        int n = 0;
        while (n < closed() && segments.get(n + 1).baseOffset() <= copiedUpTo) n++;
        return Math.min(n, beyondLocalRetention(nowMs));
    }

    /** As {@link PartitionLog#setCopiedUpTo}. */
    void copiedUpTo(long offset) {
        copiedUpTo = offset;
    }

    /** As {@link PartitionLog#advanceLogStartOffset}. */
    SegmentDeletion advanceLogStartOffset(long offset) {
        if (offset > offsets.highWatermark()) {
            throw new IllegalArgumentException(
                    "log start " + offset + " above high watermark " + offsets.highWatermark());
        }
        offsets.advanceLogStartOffset(offset);
        int n = Math.min(belowLogStart(), removable());
        return n == 0 ? deletionOf(List.of()) : removeFirst(n, belowStart());
    }

    /** Returns the reason for the deletion of segments that DeleteRecords, a snapshot or the leader has made obsolete. */
    private String belowStart() {
        return "the log start offset is " + offsets.logStartOffset();
    }

    private String tooOld(int n) throws IOException {
        return "retention.ms is " + config.get().retention().ms() + ", and their newest record is of "
                + Instant.ofEpochMilli(newestMs(n));
    }

    private String tooLarge() {
        return "retention.bytes is " + config.get().retention().bytes() + ", and the log had "
                + segments.size(0, segments.count());
    }

    private long newestMs(int n) throws IOException {
        long newest = Long.MIN_VALUE;
        for (int i = 0; i < n; i++) newest = Math.max(newest, segments.get(i).timestamps().newestMs());
        return newest;
    }

    private SegmentDeletion removeFirst(int n, String reason) {
        LOG.info("{}: deleted offsets {} to {} ({} bytes): {}",
                files.directory().getFileName(), segments.first().baseOffset(),
                segments.get(n).baseOffset() - 1, segments.size(0, n), reason);
        List<Segment> removed = segments.removeFirst(n);
        for (Segment segment : removed) segment.release();
        offsets.advanceLogStartOffset(segments.first().baseOffset());
        epochs.truncateFromStart(offsets.logStartOffset());
        producers.onSegmentsRemoved();
        return deletionOf(removed);
    }

    /**
     * Rolls the active segment if all records of the log are too old, too many, or deleted: their disk space can only
     * be freed once their segment is closed.
     */
    private void rollIfAllExpired(Retention retention, long nowMs) throws IOException {
        Segment active = segments.active();
        if (active.size() == 0)
            return;
        boolean isDeleted = offsets.logStartOffset() >= appender.nextOffset();
        if (isDeleted || retention.bytes() == 0
                || (isOld(active, retention, nowMs) && olderThan(retention, nowMs) == closed()))
            appender.roll();
        else if (retention.isFromArrival() && hasOldTimestamps(active, retention, nowMs))
            appender.rollIfAged(nowMs); // Timestamps that stand still would keep it open, and so retained.
    }

    /** Returns how many of the first segments are too old; one that has lost its batches is as old as the next. */
    private int olderThan(Retention retention, long nowMs) throws IOException {
        int n = 0;
        while (n < closed() && isOld(segments.firstWithBatches(n), retention, nowMs)) n++;
        return n;
    }

    /** The arrival takes a look at the file, so it is only asked for once the timestamps have expired. */
    private static boolean isOld(Segment segment, Retention retention, long nowMs) throws IOException {
        return hasOldTimestamps(segment, retention, nowMs) && (!retention.isFromArrival()
                || retention.hasExpired(segment.timestamps().modifiedMs(), nowMs));
    }

    private static boolean hasOldTimestamps(Segment segment, Retention retention, long nowMs)
            throws IOException {
        return retention.ms() >= 0 && retention.hasExpired(segment.timestamps().newestMs(), nowMs);
    }

    /** Returns how many of the first segments can be removed without the log falling below its maximal size. */
    private int beyondSize(Retention retention) {
        if (retention.bytes() < 0)
            return 0;
        long excess = segments.size(0, segments.count()) - retention.bytes();
        int n = 0;
        while (n < closed() && excess >= segments.get(n).size())
            excess -= segments.get(n++).size();
        return n;
    }

    private int belowLogStart() {
        int n = 0;
        while (n < closed() && segments.get(n + 1).baseOffset() <= offsets.logStartOffset()) n++;
        return n;
    }

    /**
     * Returns how many of the first segments are replicated and no longer needed: their producer states must be on disk
     * in the snapshot at the next segment, otherwise a crash would lose them.
     */
    private int removable() {
        if (segments.isPinned())
            return 0;
        long bound = Math.min(offsets.highWatermark(), durableUpTo());
        LogPin pin = offsets.pin();
        if (pin != null)
            bound = Math.min(bound, pin.keepFrom());
        int n = 0;
        while (n < closed() && segments.get(n + 1).baseOffset() <= bound) n++;
        return n;
    }

    /** Returns the offset up to which the segments and the producer snapshots at their ends are on disk. */
    private long durableUpTo() {
        return !unsynced.hasSnapshots() ? offsets.recoveryPoint()
                : Math.min(offsets.recoveryPoint(), unsynced.snapshots().getFirst().offset() - 1);
    }

    private int closed() {
        return segments.count() - 1;
    }

    private long nowMs() {
        return files.environment().clock().agreedMs();
    }

    // ---- the files of removed segments

    private SegmentDeletion deletionOf(List<Segment> removed) {
        SegmentDeletion deletion = new SegmentDeletion(files, removed, segments.first().baseOffset());
        deletions.removeIf(SegmentDeletion::isDone);
        if (!deletion.isEmpty()) {
            deletions.add(deletion);
            files.expectLeftovers();
        }
        return deletion;
    }

    /** Renames the files of all removed segments, before new segments may get their names. Blocks. */
    void finishDeletions() throws IOException {
        for (SegmentDeletion deletion : deletions) {
            deletion.mark();
            if (!deletion.isDone())
                throw new IllegalStateException("truncated while segments are deleted: " + files.directory());
        }
        deletions.clear();
    }

    /** Cancels the deletions that have not started; returns whether none is running. */
    boolean abandonDeletions() {
        deletions.forEach(SegmentDeletion::abandon);
        return deletions.stream().allMatch(SegmentDeletion::isDone);
    }

    /** Abandons all deletions, and stops waiting for those that run. */
    void retire() {
        abandonDeletions();
        deletions.clear();
    }
}
