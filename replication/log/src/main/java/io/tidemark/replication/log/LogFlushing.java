package io.tidemark.replication.log;

import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.log.segment.SegmentList;
import io.tidemark.replication.producer.TransactionIndex;
import io.tidemark.replication.record.SharedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Decides when a log is flushed, prepares the flush and applies its result. One flush may exist at a time. Owned by the
 * log's thread.
 */
public final class LogFlushing {
    /** No flush is due unless something is appended. */
    static final long NEVER = Long.MAX_VALUE;

    private static final long NANOS_PER_MS = 1_000_000;

    private final LogState state;
    private final LogAppender appender;

    LogFlushing(LogState state, LogAppender appender) {
        this.state = state;
        this.appender = appender;
    }

    /**
     * The time in milliseconds until the next flush if nothing is appended: 0 for now, {@link Long#MAX_VALUE} for
     * never.
     */
    public long dueInMs() {
        if (state.isOffline())
            return NEVER;
        if (hasClosedUnflushed())
            return 0;
        long unflushed = state.logEndOffset - state.recoveryPoint;
        if (unflushed <= 0)
            return NEVER;
        LogConfig.Flushing flushing = state.config.flushing();
        if (unflushed >= flushing.messages())
            return 0;
        if (flushing.ms() == NEVER)
            return NEVER;
        long waitedNanos = state.environment().clock().monotonicNanos() - state.unflushedSinceNanos;
        return Math.max(0, flushing.ms() - waitedNanos / NANOS_PER_MS);
    }

    /** Whether there is a closed segment that is not flushed, and so cannot be removed yet. */
    public boolean hasClosedUnflushed() {
        return state.segments.active().baseOffset() > state.recoveryPoint
                || !state.pendingSnapshots.isEmpty();
    }

    /** Syncs everything appended to disk. Blocks. */
    void flush() {
        LogFlush flush = prepare();
        try {
            flush.run();
        } catch (IOException e) {
            throw state.fail(e);
        }
        completed(flush);
    }

    /** Writes the staged batches and creates a flush of everything written. */
    public LogFlush prepare() {
        return state.onDisk(() -> {
            appender.write();
            return flushOfAll();
        });
    }

    /**
     * Includes a segment that was closed exactly at the recovery point: its records are on disk, but its indexes were
     * completed later, when it was closed.
     */
    private LogFlush flushOfAll() throws IOException {
        SegmentList segments = state.segments;
        List<Path> closed = new ArrayList<>();
        for (int i = segments.count() - 2; i >= 0; i--) {
            if (segments.get(i + 1).baseOffset() < state.recoveryPoint)
                break;
            long base = segments.get(i).baseOffset();
            closed.add(state.files.path(base, SegmentFiles.LOG));
            closed.add(state.files.path(base, SegmentFiles.OFFSET_INDEX));
            closed.add(state.files.path(base, SegmentFiles.TIME_INDEX));
            closed.add(state.files.path(base, TransactionIndex.SUFFIX));
        }
        if (state.epochs.isDirty())
            state.pendingEpochs = state.epochs.encode();
        SharedFile active = segments.active().openLog(true).retain();
        LogFlush flush = new LogFlush(state, closed.reversed(), active);
        state.hasDirectoryChanged = false;
        state.isFlushing = true;
        return flush;
    }

    /** Cancels a flush that will not run: the next one covers its work. */
    public void cancelled(LogFlush flush) {
        flush.release();
        state.hasDirectoryChanged = true;
        state.isFlushing = false;
    }

    /** Completes a successful flush: advances the recovery point. */
    public void completed(LogFlush flush) {
        state.isFlushing = false;
        if (Objects.equals(flush.epochs(), state.pendingEpochs))
            state.pendingEpochs = null;
        state.abortedCountsWritten(flush.abortedCounts());
        state.pendingSnapshots.removeAll(flush.snapshots());
        if (flush.truncations() != state.truncations)
            return;
        state.decidedUpTo = Math.max(state.decidedUpTo, flush.decidedUpTo());
        if (flush.upTo() <= state.recoveryPoint)
            return;
        state.recoveryPoint = flush.upTo();
        state.unflushedSinceNanos = state.environment().clock().monotonicNanos();
    }
}
