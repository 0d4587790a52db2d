package io.tidemark.replication.log;

import io.tidemark.replication.log.LogConfig.CopyLag;
import io.tidemark.replication.log.LogConfig.Retention;
import io.tidemark.replication.log.segment.Segment;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes old segments from a log: whole closed ones, oldest first, and only below the high watermark and the recovery
 * point. Rolls the active segment first if none of its records are to be kept. Owned by the log's thread.
 */
final class LogRetention {
    private static final Logger LOG = LoggerFactory.getLogger(LogRetention.class);

    private final LogState state;
    private final LogAppender appender;

    LogRetention(LogState state, LogAppender appender) {
        this.state = state;
        this.appender = appender;
    }

    /** As {@link PartitionLog#applyRetention}. */
    List<Segment> apply(long nowMs) throws IOException {
        Retention retention = state.config.retention();
        rollIfAllExpired(retention, nowMs);
        if (mustBeCopied())
            rollForUpload(nowMs);
        int deleted = belowLogStart();
        int old = mustBeCopied() ? 0 : olderThan(retention, nowMs);
        int large = mustBeCopied() ? 0 : beyondSize(retention);
        int expired = Math.max(deleted, Math.max(old, large));
        int n = Math.min(Math.max(expired, copied(nowMs)), removable());
        if (n == 0)
            return List.of();
        return removeFirst(n, n <= deleted ? belowStart()
                : n <= old ? tooOld(n) : n <= expired ? tooLarge() : "they are in remote storage");
    }

    /**
     * Returns whether expired segments stay until they are in remote storage, where they expire with those before them.
     * Otherwise readers of these would meet a gap.
     */
    private boolean mustBeCopied() {
        return state.config.tiering().isUploading();
    }

    /** Rolls the active segment of a log that nobody writes to, since only closed ones are copied. */
    private void rollForUpload(long nowMs) throws IOException {
        appender.rollIfAged(nowMs);
        Segment active = state.segments.active();
        if (active.size() > 0 && isOld(active, state.config.tiering().local(), nowMs) && closed() == 0)
            appender.roll();
    }

    /** As {@link PartitionLog#isDueForUpload}. */
    boolean isDueForUpload(long baseOffset, long lastStableOffset, long nowMs) throws IOException {
        int index = state.segments.floor(baseOffset);
        if (!mustBeCopied() || index >= closed()
                || state.segments.get(index + 1).baseOffset() > Math.min(lastStableOffset, durableUpTo()))
            return false;
        CopyLag lag = state.config.tiering().lag();
        return lag.isNone() || index < beyondLocalRetention(nowMs)
                || (lag.ms() > 0 && nowMs - state.segments.get(index).timestamps().newestMs() >= lag.ms())
                || (lag.bytes() > 0 && size(state.segments.count()) - size(index + 1) >= lag.bytes());
    }

    /** As {@link PartitionLog#backlogEndOffset}. */
    long backlogEndOffset(long nowMs) throws IOException {
        return state.segments.get(mustBeCopied() ? beyondLocalRetention(nowMs) : 0).baseOffset();
    }

    private int beyondLocalRetention(long nowMs) throws IOException {
        Retention local = state.config.tiering().local();
        return Math.max(olderThan(local, nowMs), beyondSize(local));
    }

    /** Returns how many of the first segments are in remote storage and need not stay here. */
    private int copied(long nowMs) throws IOException {
        if (!state.config.tiering().isOn())
            return 0;
        int n = 0;
        while (n < closed() && state.segments.get(n + 1).baseOffset() <= state.copiedUpTo) n++;
        return Math.min(n, beyondLocalRetention(nowMs));
    }

    /**
     * Lets a log with remote storage begin after lost first segments, once no replica is found to have them. Reads
     * below the log start offset go to the remote storage, while those in a gap would skip its records.
     */
    void skipLostStart() {
        if (!state.hasGaps || !state.config.tiering().isOn())
            return;
        long start = Math.min(state.segments.get(firstWithBatches(0)).baseOffset(), state.highWatermark);
        if (start > state.logStartOffset)
            state.logStartOffset = start;
    }

    /** Removes the segments that are wholly below the log start offset. */
    List<Segment> removeBelowLogStart() {
        int n = Math.min(belowLogStart(), removable());
        return n == 0 ? List.of() : removeFirst(n, belowStart());
    }

    /** Returns the reason for the deletion of segments that DeleteRecords, a snapshot or the leader has made obsolete. */
    private String belowStart() {
        return "the log start offset is " + state.logStartOffset;
    }

    private String tooOld(int n) throws IOException {
        return "retention.ms is " + state.config.retention().ms() + ", and their newest record is of "
                + Instant.ofEpochMilli(newestMs(n));
    }

    private String tooLarge() {
        return "retention.bytes is " + state.config.retention().bytes() + ", and the log had "
                + size(state.segments.count());
    }

    private long newestMs(int n) throws IOException {
        long newest = Long.MIN_VALUE;
        for (int i = 0; i < n; i++) newest = Math.max(newest, state.segments.get(i).timestamps().newestMs());
        return newest;
    }

    /** Returns the size of the first {@code n} segments in bytes. */
    private long size(int n) {
        long bytes = 0;
        for (int i = 0; i < n; i++) bytes += state.segments.get(i).size();
        return bytes;
    }

    private List<Segment> removeFirst(int n, String reason) {
        LOG.info("{}: deleted offsets {} to {} ({} bytes): {}",
                state.files.directory().getFileName(), state.segments.first().baseOffset(),
                state.segments.get(n).baseOffset() - 1, size(n), reason);
        List<Segment> removed = state.segments.removeFirst(n);
        for (Segment segment : removed) segment.release();
        long start = state.segments.first().baseOffset();
        if (start > state.logStartOffset)
            state.logStartOffset = start;
        state.epochs.truncateFromStart(state.logStartOffset);
        state.producers.truncateFromStart(state.logStartOffset);
        return removed;
    }

    /**
     * Rolls the active segment if all records of the log are too old, too many, or deleted: their disk space can only
     * be freed once their segment is closed.
     */
    private void rollIfAllExpired(Retention retention, long nowMs) throws IOException {
        Segment active = state.segments.active();
        if (active.size() == 0)
            return;
        boolean isDeleted = state.logStartOffset >= appender.nextOffset();
        if (isDeleted || retention.bytes() == 0
                || (isOld(active, retention, nowMs) && olderThan(retention, nowMs) == closed()))
            appender.roll();
    }

    /** Returns how many of the first segments are too old. */
    private int olderThan(Retention retention, long nowMs) throws IOException {
        int n = 0;
        while (n < closed() && isOld(state.segments.get(firstWithBatches(n)), retention, nowMs)) n++;
        return n;
    }

    /** Skips closed segments that have lost all their batches: they are at least as old as the next one. */
    private int firstWithBatches(int from) {
        int index = from;
        while (index < closed() && state.segments.get(index).size() == 0) index++;
        return index;
    }

    private static boolean isOld(Segment segment, Retention retention, long nowMs) throws IOException {
        return retention.ms() >= 0 && nowMs - segment.timestamps().newestMs() > retention.ms();
    }

    /** Returns how many of the first segments can be removed without the log falling below its maximal size. */
    private int beyondSize(Retention retention) {
        if (retention.bytes() < 0)
            return 0;
        long excess = size(state.segments.count()) - retention.bytes();
        int n = 0;
        while (n < closed() && excess >= state.segments.get(n).size())
            excess -= state.segments.get(n++).size();
        return n;
    }

    private int belowLogStart() {
        int n = 0;
        while (n < closed() && state.segments.get(n + 1).baseOffset() <= state.logStartOffset) n++;
        return n;
    }

    /**
     * Returns how many of the first segments are replicated and no longer needed: their producer states must be on disk
     * in the snapshot at the next segment, otherwise a crash would lose them.
     */
    private int removable() {
        if (state.isCleaning)
            return 0;
        long bound = Math.min(state.highWatermark, durableUpTo());
        int n = 0;
        while (n < closed() && state.segments.get(n + 1).baseOffset() <= bound) n++;
        return n;
    }

    /** Returns the offset up to which the segments and the producer snapshots at their ends are on disk. */
    private long durableUpTo() {
        return state.pendingSnapshots.isEmpty() ? state.recoveryPoint
                : Math.min(state.recoveryPoint, state.pendingSnapshots.getFirst().offset() - 1);
    }

    private int closed() {
        return state.segments.count() - 1;
    }
}
