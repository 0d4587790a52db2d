package io.tidemark.replication.log;

import io.tidemark.replication.checkpoint.LogMarker;
import io.tidemark.replication.log.LogFlush.Marking;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.log.segment.SegmentList;
import io.tidemark.replication.producer.ProducerSnapshots;
import io.tidemark.replication.producer.TransactionIndex;
import io.tidemark.replication.record.SharedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a log is flushed, prepares the flush and applies its result. One flush may exist at a time. Owned by the
 * log's thread.
 */
public final class LogFlushing {
    /** No flush is due unless something is appended. */
    static final long NEVER = Long.MAX_VALUE;

    private static final long NANOS_PER_MS = 1_000_000;

    private final SegmentFiles files;
    private final SegmentList segments;
    private final OffsetBounds offsets;
    private final LogAvailability availability;
    private final UnsyncedChanges unsynced;
    private final AbortedTransactions aborted;
    private final LogProducers producers;
    private final LogAppender appender;
    private final Supplier<LogConfig> config;
    private @Nullable LogFlush last;
    /** Invariant: true whenever a power failure could leave {@link LogMarker#SYNCED} on the disk. */
    private volatile boolean isMarked;
    /** Whether the marker came too late for the sync of the log's creation, so that it needs a flush. */
    private boolean isMarkerUnsynced;

    LogFlushing(SegmentFiles files, SegmentList segments, OffsetBounds offsets, LogAvailability availability,
            UnsyncedChanges unsynced, AbortedTransactions aborted, LogProducers producers,
            LogAppender appender, Supplier<LogConfig> config) {
        this.files = files;
        this.segments = segments;
        this.offsets = offsets;
        this.availability = availability;
        this.unsynced = unsynced;
        this.aborted = aborted;
        this.producers = producers;
        this.appender = appender;
        this.config = config;
    }

    /** Called when the log is opened. */
    void opened(boolean hasMarker) {
        isMarked = hasMarker;
    }

    /** Whether only flushed records may count as replicated. A log that opts out stays so until its marker is gone. */
    public boolean isSynced() {
        return isMarked || flushesEveryRecord();
    }

    /** On any thread. */
    boolean isMarked() {
        return isMarked;
    }

    private boolean flushesEveryRecord() {
        return config.get().flushing().messages() == 1;
    }

    /** Whether the log is synced, but its directory does not show that yet. */
    boolean lacksMarker() {
        return !isMarked && flushesEveryRecord() && !availability.isOffline();
    }

    private boolean hasOutdatedMarker() {
        return isMarked && !flushesEveryRecord();
    }

    /**
     * The time in milliseconds until the next flush if nothing is appended: 0 for now, {@link Long#MAX_VALUE} for
     * never.
     */
    public long dueInMs() {
        if (availability.isOffline())
            return NEVER;
        if (hasClosedUnflushed() || hasOutdatedMarker())
            return 0;
        long unflushed = offsets.logEndOffset() - offsets.recoveryPoint();
        // Commits sync the records of a tail. Only its marker needs a flush first.
        if (unflushed <= 0 || (isMarked && !isMarkerUnsynced && files.environment().hasTails()))
            return NEVER;
        LogConfig.Flushing flushing = config.get().flushing();
        if (unflushed >= flushing.messages())
            return 0;
        if (flushing.ms() == NEVER)
            return NEVER;
        return Math.max(0, flushing.ms() - unsynced.ageNanos() / NANOS_PER_MS);
    }

    /** Whether there is a closed segment that is not flushed, and so cannot be removed yet. */
    public boolean hasClosedUnflushed() {
        return segments.active().baseOffset() > offsets.recoveryPoint()
                || unsynced.hasSnapshots();
    }

    /** Syncs everything appended to disk. Keeps the marker, since the caller may not know the topic's settings. Blocks. */
    void flush() {
        LogFlush flush = prepare(Marking.KEEP);
        try {
            flush.run();
        } catch (IOException e) {
            throw availability.fail(e);
        }
        completed(flush);
    }

    /** Writes the staged batches and creates a flush of everything written. */
    public LogFlush prepare() {
        return prepare(lacksMarker() ? Marking.SET : hasOutdatedMarker() ? Marking.CLEAR : Marking.KEEP);
    }

    private LogFlush prepare(Marking marking) {
        return availability.onDisk(() -> {
            appender.write();
            return flushOfAll(marking);
        });
    }

    /**
     * Creates a flush that only sets the marker of a log whose records are all flushed. It syncs nothing, so that thousands
     * of new partitions cost no sync. The marker becomes durable with the first records.
     */
    LogFlush prepareMarker() {
        isMarked = true;
        return new LogFlush(files, List.of(), null, unsynced.beginMarking(), null, offsets.recoveryPoint(),
                producers.states(), false, Marking.SET_UNSYNCED);
    }

    /** Prepares the flush of a log whose files are closed for good. It holds no file, and so need not run. */
    void prepareLast() {
        producers.takeSnapshot(offsets.logEndOffset());
        unsynced.directoryChanged();
        List<Path> all = unflushedFiles(segments.count());
        last = new LogFlush(files, all, null, unsynced.beginFlush(), aborted.unwrittenCounts(),
                offsets.logEndOffset(), producers.states(), allowsBulkSync(), Marking.KEEP);
    }

    /** The result of {@link #prepareLast}, or null. */
    @Nullable
    LogFlush last() {
        return last;
    }

    /**
     * Returns the files to sync of so many first segments. Includes a segment that was closed exactly at the recovery
     * point: its records are on disk, but its indexes were completed later, when it was closed.
     */
    private List<Path> unflushedFiles(int count) {
        List<Path> found = new ArrayList<>();
        for (int i = count - 1; i >= 0; i--) {
            if (i + 1 < segments.count() && segments.get(i + 1).baseOffset() < offsets.recoveryPoint())
                break;
            long base = segments.get(i).baseOffset();
            found.add(files.path(base, SegmentFiles.LOG));
            found.add(files.path(base, SegmentFiles.OFFSET_INDEX));
            found.add(files.path(base, SegmentFiles.TIME_INDEX));
            found.add(files.path(base, TransactionIndex.SUFFIX));
            if (i + 1 < segments.count()) // a recovery writes this snapshot without a sync
                found.add(files.path(segments.get(i + 1).baseOffset(), ProducerSnapshots.SUFFIX));
        }
        return found.reversed();
    }

    private LogFlush flushOfAll(Marking marking) throws IOException {
        List<Path> closed = unflushedFiles(segments.count() - 1);
        SharedFile active = segments.active().openLog(true).retain();
        UnsyncedChanges.Covered changes = unsynced.beginFlush();
        // Recovery counts the active segment's aborted transactions again, so only a roll or a shutdown writes them.
        String counts = closed.isEmpty() && changes.snapshots().isEmpty() ? null : aborted.unwrittenCounts();
        if (marking == Marking.SET)
            isMarked = true;
        return new LogFlush(files, closed, active, changes, counts, offsets.logEndOffset(),
                producers.states(), allowsBulkSync(), marking);
    }

    /** No acknowledgement may rely on {@code syncfs}, which does not report failed writes before Linux 5.8. */
    private boolean allowsBulkSync() {
        return !isSynced();
    }

    /** Cancels a flush that will not run: the next one covers its work. */
    public void cancelled(LogFlush flush) {
        flush.release();
        unsynced.cancelFlush();
        if (flush.marking() == Marking.SET || flush.marking() == Marking.SET_UNSYNCED)
            isMarked = false;
    }

    /** Completes a successful flush: advances the recovery point. */
    public void completed(LogFlush flush) {
        aborted.countsWritten(flush.abortedCounts());
        if (flush.marking() == Marking.CLEAR)
            isMarked = false;
        isMarkerUnsynced = flush.marking() == Marking.SET_UNSYNCED && !unsynced.creation().awaitsSync();
        if (!unsynced.completeFlush(flush.changes()) || flush.marking() == Marking.SET_UNSYNCED)
            return;
        offsets.advanceDecidedUpTo(flush.decidedUpTo());
        if (flush.upTo() <= offsets.recoveryPoint())
            return;
        offsets.advanceRecoveryPoint(flush.upTo());
        unsynced.resetAge();
    }
}
