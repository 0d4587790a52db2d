package io.tidemark.replication.log;

import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.checkpoint.LogMarker;
import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.log.segment.SegmentList;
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
public final class LogTruncation {
    private static final Logger LOG = LoggerFactory.getLogger(LogTruncation.class);

    private final SegmentFiles files;
    private final SegmentList segments;
    private final LeaderEpochs epochs;
    private final OffsetBounds offsets;
    private final LogAvailability availability;
    private final UnsyncedChanges unsynced;
    private final AbortedTransactions aborted;
    private final LogProducers producers;
    private final LogAppender appender;
    private final LogRetention retention;

    public LogTruncation(PartitionLog log) {
        LogParts parts = log.parts();
        this.files = parts.files();
        this.segments = parts.segments();
        this.epochs = parts.epochs();
        this.offsets = parts.offsets();
        this.availability = parts.availability();
        this.unsynced = parts.unsynced();
        this.aborted = parts.aborted();
        this.producers = parts.producers();
        this.appender = parts.appender();
        this.retention = parts.retention();
    }

    /**
     * Prepares a truncation: lowers the recovery point, the high watermark and the other checkpointed offsets to
     * {@code offset}, so that no checkpoint written from now on exceeds the new end.
     *
     * @return whether an offset was lowered, so that the checkpoints must be written before the truncation
     */
    public boolean prepareTruncation(long offset) {
        return availability.onDisk(() -> {
            appender.write();
            long end = Math.min(offset, offsets.logEndOffset());
            int index = segments.floor(end);
            if (end < offsets.logEndOffset() && index >= 0)
                end = endIn(segments.get(index), end).offset();
            keepFirstOffsetAbove(end);
            return offsets.prepareTruncation(end);
        });
    }

    /** As {@link #prepareTruncation}, before {@link #truncateFullyAndStartAt}. */
    public void prepareFullTruncation(long offset) {
        availability.doOnDisk(() -> {
            appender.write();
            keepFirstOffsetAbove(offset);
            offsets.prepareFullTruncation(offset);
        });
    }

    /**
     * Truncates the log to {@code offset}, or to the beginning of the batch that contains it. The checkpoints must have
     * been lowered before ({@code LogDirectory#truncate} does both).
     */
    public void truncateTo(long offset) {
        availability.doOnDisk(() -> truncate(offset));
    }

    /**
     * Removes all records; the log then begins at {@code offset}. Otherwise as {@link #truncateTo}.
     *
     * @param snapshot the producers' states at that offset, or null
     */
    public void truncateFullyAndStartAt(long offset, @Nullable ByteBuffer snapshot) {
        availability.doOnDisk(() -> restartAt(offset, snapshot));
    }

    /** Records where the segments begin before the checkpoint goes below that, which would look like a loss. */
    private void keepFirstOffsetAbove(long newLogStart) throws IOException {
        long first = segments.first().baseOffset();
        if (newLogStart < first)
            files.deletionMarker().advanceTo(first);
    }

    private void truncate(long offset) throws IOException {
        appender.write();
        if (offset >= offsets.logEndOffset())
            return;
        if (offset < segments.first().baseOffset()) {
            restartAt(offset, null);
            return;
        }
        begin();
        producers.keepSnapshotsUpTo(offset);
        int index = segments.floor(offset);
        deleteAll(segments.removeFrom(index + 1));
        Segment segment = segments.get(index);
        OffsetPosition end = endIn(segment, offset);
        LogMarker.TRUNCATING.set(files.environment().disk(), files.directory());
        segment.truncate(end.position(), end.offset());
        segment.openLog(true).file().force();
        LogMarker.TRUNCATING.clear(files.environment().disk(), files.directory());
        finish(end.offset());
        producers.restore(end.offset());
        producers.onHighWatermark(); // or what has ended would wait for it to move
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

    /** Deletes the segments first, the newest before the older ones, so that a crash leaves a consistent log. */
    private void restartAt(long offset, @Nullable ByteBuffer snapshot) throws IOException {
        appender.write();
        begin();
        deleteAll(segments.removeFrom(1));
        deleteAll(List.of(segments.first()));
        files.deletionMarker().resetTo(offset);
        producers.clear();
        epochs.clear();
        unsynced.writeEpochs();
        if (snapshot != null)
            producers.adopt(offset, snapshot);
        Segment fresh = new Segment(files, offset, 0);
        fresh.openLog(true).file().force();
        files.environment().disk().syncDirectory(files.directory());
        segments.replaceAll(fresh);
        offsets.restartAt(offset);
        finish(offset);
    }

    private void begin() throws IOException {
        unsynced.beginTruncation();
        retention.finishDeletions();
    }

    private void finish(long end) throws IOException {
        offsets.truncated(end);
        epochs.truncateFromEnd(end);
        unsynced.writeEpochs();
        aborted.truncated(end);
        appender.restart();
    }

    /** Deletes segments immediately, in the given order, each durably before the next. */
    private void deleteAll(List<Segment> segments) throws IOException {
        for (Segment segment : segments) segment.release();
        SegmentDeletion deletion = new SegmentDeletion(files, segments);
        deletion.mark();
        deletion.remove();
    }
}
