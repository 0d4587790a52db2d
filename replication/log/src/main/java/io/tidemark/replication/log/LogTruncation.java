package io.tidemark.replication.log;

import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.checkpoint.TruncationMarker;
import io.tidemark.replication.log.LogState.PendingSnapshot;
import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.producer.ProducerSnapshot;
import io.tidemark.replication.producer.ProducerSnapshots;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import io.tidemark.replication.record.DamagedLogException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Truncates the end of a log, when a new leader does not have its records. The result is synced to disk when a method
 * returns, so that truncated records cannot come back. Owned by the log's thread; blocks.
 */
final class LogTruncation {
    private static final Logger LOG = LoggerFactory.getLogger(LogTruncation.class);

    private final LogState state;
    private final LogAppender appender;

    LogTruncation(LogState state, LogAppender appender) {
        this.state = state;
        this.appender = appender;
    }

    /** As {@link PartitionLog#prepareTruncation}. */
    boolean prepareTruncation(long offset) throws IOException {
        appender.write();
        long end = Math.min(offset, state.logEndOffset);
        int index = state.segments.floor(end);
        if (end < state.logEndOffset && index >= 0)
            end = endIn(state.segments.get(index), end).offset();
        keepFirstOffsetAbove(end);
        boolean isBack = end < state.recoveryPoint || end < state.highWatermark || end < state.logStartOffset
                || end < state.cleanedUpTo;
        state.recoveryPoint = Math.min(state.recoveryPoint, end);
        state.highWatermark = Math.min(state.highWatermark, end);
        lowerLogStart(end);
        state.cleanedUpTo = Math.min(state.cleanedUpTo, end);
        return isBack;
    }

    /** As {@link PartitionLog#prepareFullTruncation}. */
    void prepareFullTruncation(long offset) throws IOException {
        appender.write();
        keepFirstOffsetAbove(offset);
        state.recoveryPoint = 0;
        state.cleanedUpTo = 0;
        state.highWatermark = Math.min(state.highWatermark, offset);
        lowerLogStart(offset);
    }

    /** Records where the segments begin before the checkpoint goes below that, which would look like a loss. */
    private void keepFirstOffsetAbove(long newLogStart) throws IOException {
        long first = state.segments.first().baseOffset();
        if (newLogStart < first)
            state.files.deletionMarker().advanceTo(first);
    }

    private void lowerLogStart(long end) {
        state.logStartOffset = Math.min(state.logStartOffset, end);
        state.durableLogStart.accumulateAndGet(end, Math::min);
    }

    /** As {@link PartitionLog#truncateTo}. */
    void truncateTo(long offset) throws IOException {
        appender.write();
        if (offset >= state.logEndOffset)
            return;
        if (offset < state.segments.first().baseOffset()) {
            restartAt(offset, null);
            return;
        }
        begin();
        keepSnapshotsUpTo(offset);
        int index = state.segments.floor(offset);
        deleteAll(state.segments.removeFrom(index + 1));
        Segment segment = state.segments.get(index);
        OffsetPosition end = endIn(segment, offset);
        TruncationMarker mark = new TruncationMarker(state.environment().disk(), state.files.directory());
        mark.set();
        segment.truncate(end.position(), end.offset());
        segment.openLog(true).file().force();
        mark.clear();
        finish(end.offset());
        ProducerReplay.restore(state, end.offset());
        state.producers.onHighWatermark(state.highWatermark); // or what has ended would wait for it to move
    }

    /** Returns where to truncate: at the batch that contains the offset, or at damage before it. */
    private static OffsetPosition endIn(Segment segment, long offset) throws IOException {
        try {
            int position = segment.positionOf(offset);
            if (position >= segment.writtenSize())
                return new OffsetPosition(offset, position);
            BatchScanner scanner = segment.headers().seek(position);
            if (scanner.peek() != Found.BATCH)
                throw segment.damaged(scanner, offset);
            return new OffsetPosition(Math.min(offset, scanner.batch().baseOffset()), position);
        } catch (DamagedLogException e) {
            LOG.error("Truncating a log at damage before offset {}: {}", offset, e.getMessage());
            return new OffsetPosition(e.damage().offset(), e.damage().position());
        }
    }

    private record OffsetPosition(long offset, int position) {}

    /**
     * As {@link PartitionLog#truncateFullyAndStartAt}. Deletes the segments first, the newest before the older ones, so
     * that a crash in between leaves a consistent log.
     */
    void restartAt(long offset, @Nullable ByteBuffer producers) throws IOException {
        appender.write();
        begin();
        deleteAll(state.segments.removeFrom(1));
        deleteAll(List.of(state.segments.first()));
        state.files.deletionMarker().resetTo(offset);
        state.pendingSnapshots.clear();
        snapshots().deleteAll();
        state.epochs.clear();
        state.epochs.write(state.environment().disk(), state.files.directory());
        state.producers.reset();
        if (producers != null)
            adopt(offset, producers);
        Segment fresh = new Segment(state.files, offset, 0);
        fresh.openLog(true).file().force();
        state.environment().disk().syncDirectory(state.files.directory());
        state.segments.replaceAll(fresh);
        state.logStartOffset = offset;
        state.durableLogStart.set(offset);
        finish(offset);
    }

    /**
     * Takes the producers of another replica's snapshot, without their open transactions: compaction may have deleted
     * the markers, and a transaction with further batches begins again with these.
     */
    private void adopt(long offset, ByteBuffer snapshot) throws IOException {
        try {
            ProducerSnapshot.decode(snapshots().file(offset).path(), offset, snapshot.duplicate(),
                    state.producers);
        } catch (CorruptStateFileException e) {
            LOG.warn("Failed to load the producer state at the start of a log: {}", e.getMessage());
            state.producers.reset();
        }
        state.producers.endTransactionsBelow(offset);
        state.producers.onHighWatermark(offset);
        snapshots().write(offset, ProducerSnapshot.encode(state.producers));
    }

    private void begin() throws IOException {
        if (state.isFlushing)
            throw new IllegalStateException("truncated while a flush runs: " + state.files.directory());
        state.finishDeletions();
        state.truncations++;
        state.changedSinceOpen = true;
    }

    /**
     * Deletes the snapshots above the new end, which would be wrong once the log has grown again. Keeps those below it:
     * they may be the only trace of producers whose records retention has deleted.
     */
    private void keepSnapshotsUpTo(long end) throws IOException {
        ProducerSnapshots snapshots = snapshots();
        snapshots.deleteAbove(end);
        for (PendingSnapshot pending : state.pendingSnapshots) {
            if (pending.offset() <= end)
                snapshots.write(pending.offset(), pending.content().duplicate());
        }
        state.pendingSnapshots.clear();
    }

    private ProducerSnapshots snapshots() {
        return new ProducerSnapshots(state.environment().disk(), state.files.directory());
    }

    private void finish(long end) throws IOException {
        state.logEndOffset = end;
        lowerLogStart(end);
        state.highWatermark = Math.clamp(state.highWatermark, state.logStartOffset, end);
        state.recoveryPoint = Math.min(state.recoveryPoint, end);
        state.cleanedUpTo = Math.min(state.cleanedUpTo, end);
        state.decidedUpTo = 0;
        state.epochs.truncateFromEnd(end);
        state.epochs.write(state.environment().disk(), state.files.directory());
        state.pendingEpochs = null;
        state.abortedCounts().removeFrom(state.segments.active().baseOffset() + 1);
        AbortedTransactions.truncateTo(state, state.segments.active(), end);
        appender.restart();
    }

    /** Deletes segments immediately, in the given order, each durably before the next. */
    private void deleteAll(List<Segment> segments) throws IOException {
        for (Segment segment : segments) segment.release();
        SegmentDeletion deletion = new SegmentDeletion(state.files, segments);
        deletion.mark();
        deletion.remove();
    }
}
