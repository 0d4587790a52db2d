package io.tidemark.replication.log;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.IoAction;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.checkpoint.OffsetFileName;
import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.log.segment.SegmentBatchReader.SourceSegment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.log.segment.SegmentList;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.DamagedLogException;
import io.tidemark.replication.record.RecordBatch;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Describes a log's segments for scrubs and repairs, which read and write the files on I/O threads, and applies their
 * results to the log. Owned by the log's thread.
 */
public final class LogRestoration {
    /**
     * A segment, and what its batches must be like. Immutable.
     *
     * @param epochs the leader epochs of the log
     * @param isGapless whether each offset must have a record
     * @param isLost whether the segment is empty, and stands in for missing ones
     * @param isClosed whether the segment does not grow, and all of it is flushed
     * @param logStartOffset the offset below which records are deleted
     */
    public record Expected(SourceSegment segment, Path file, Disk disk, LeaderEpochs epochs,
            boolean isGapless, boolean isLost, boolean isClosed, long logStartOffset) {

        /** Returns the first offset from {@code next} on that is not deleted: other replicas have no more than that. */
        public long firstNeeded(long next) {
            return Math.max(next, logStartOffset);
        }

        /**
         * Returns what is wrong with the header fields of a batch that its checksum does not cover, or null.
         *
         * @param next the offset after the batch before it
         */
        public @Nullable String problemOf(RecordBatch batch, long next) {
            long base = batch.baseOffset();
            if (base < next)
                return "its base offset " + base + " is less than " + next;
            if (batch.nextOffset() > segment.endOffset())
                return "its last offset " + batch.lastOffset() + " is in the next segment";
            int epoch = epochs.epochFor(base);
            if (batch.hasInvalidLeaderEpoch()
                    || (epoch >= 0 && batch.leaderEpoch() >= 0 && batch.leaderEpoch() != epoch))
                return "its leader epoch is " + batch.leaderEpoch() + " instead of " + epoch;
            long needed = firstNeeded(next);
            return isGapless && base > needed
                    ? "the records from offset " + needed + " to it are missing"
                    : null;
        }
    }

    /** A batch from which on a segment can be read: its position and its base offset. */
    public record BatchStart(int position, long offset) {}

    private final SegmentFiles files;
    private final SegmentList segments;
    private final LeaderEpochs epochs;
    private final OffsetBounds offsets;
    private final LogAvailability availability;
    private final LogIntegrity integrity;
    private final AbortedTransactions aborted;
    private final LogProducers producers;
    private final LogAppender appender;
    private final LogCompaction compaction;

    public LogRestoration(PartitionLog log) {
        LogParts parts = log.parts();
        this.files = parts.files();
        this.segments = parts.segments();
        this.epochs = parts.epochs();
        this.offsets = parts.offsets();
        this.availability = parts.availability();
        this.integrity = parts.integrity();
        this.aborted = parts.aborted();
        this.producers = parts.producers();
        this.appender = parts.appender();
        this.compaction = parts.compaction();
    }

    /** Returns the damage that recovery has found, once. */
    public List<Damage> takeRecoveredDamage() {
        return integrity.takeRecoveredDamage();
    }

    /** Returns the damage of a log whose first segments are missing, or null. */
    public @Nullable Damage lostStart() {
        Segment first = segments.first();
        return integrity.hasLostStart()
                ? new Damage(first.path(), 0, first.baseOffset(), "its records are missing") : null;
    }

    /** Returns the damage if records are missing between the segment with an offset and the next one, or null. */
    public @Nullable Damage missingAfter(long offset) {
        return availability.onDisk(() -> integrity.missingAfterSegment(segments.floor(offset)));
    }

    /**
     * Returns the damage if a segment with abort markers is missing after an offset, or null. Until it is repaired, the
     * aborted records before it would count as committed. May block.
     */
    public @Nullable Damage missingAbortMarkers(long offset) {
        if (availability.isHeld() || !aborted.mayLackMarkersAfter(offset))
            return null;
        return availability.onDisk(() -> aborted.findMissingMarkers(offset));
    }

    // ---- segments

    /** Whether the log has a segment that a scrub reads: one that is closed. */
    public boolean hasClosedSegment() {
        return segments.count() > 1;
    }

    /** The base offset of the first segment. */
    public long firstBaseOffset() {
        return segments.first().baseOffset();
    }

    /** Returns the first closed segment that begins at {@code offset} or later, or null. */
    public @Nullable Expected nextClosed(long offset) {
        for (int i = Math.max(0, segments.floor(offset)); i < segments.count() - 1; i++) {
            if (segments.get(i).baseOffset() >= offset)
                return expected(i);
        }
        return null;
    }

    /** Returns the first closed segment with records from {@code offset} on, or null. */
    public @Nullable Expected closedWith(long offset) {
        for (int i = Math.max(0, segments.floor(offset)); i < segments.count() - 1; i++) {
            if (segments.get(i + 1).baseOffset() > offset && segments.get(i).size() > 0)
                return expected(i);
        }
        return null;
    }

    /** Returns all segments, in ascending order. */
    public List<Expected> all() {
        return IntStream.range(0, segments.count()).mapToObj(this::expected).toList();
    }

    /** Returns the segment with a damage, or null if the log no longer has it. */
    public @Nullable Expected segmentOf(Damage damage) {
        long named = OffsetFileName.offsetIn(damage.file().getFileName().toString(), SegmentFiles.LOG);
        int index = segments.floor(named >= 0 ? named : damage.offset());
        boolean isThere = index >= 0 && (named < 0 || segments.get(index).baseOffset() == named);
        return isThere ? expected(index) : null;
    }

    private Expected expected(int index) {
        Segment segment = segments.get(index);
        boolean isActive = index == segments.count() - 1;
        long end = isActive ? offsets.logEndOffset() : segments.get(index + 1).baseOffset();
        return new Expected(new SourceSegment(segment.baseOffset(), end, segment.writtenSize()),
                segment.path(),
                files.environment().disk(), epochs.copy(), integrity.isGapless(),
                index == 0 && integrity.hasLostStart(),
                !isActive && end <= offsets.recoveryPoint(),
                offsets.logStartOffset());
    }

    /**
     * Returns an intact header before {@code position} from which on a search for the damage there can begin, or the
     * beginning of the segment.
     */
    public BatchStart startBefore(Expected expected, int position) {
        long base = expected.segment().baseOffset();
        BatchStart first = new BatchStart(0, base);
        return availability.onDisk(() -> {
            try {
                BatchScanner scanner = find(base).headersBefore(position);
                return scanner.position() > 0 && scanner.peek() == Found.BATCH
                        ? new BatchStart(scanner.position(), scanner.batch().baseOffset())
                        : first;
            } catch (DamagedLogException missing) {
                return first;
            }
        });
    }

    private Segment find(long baseOffset) {
        return segments.get(segments.floor(baseOffset));
    }

    // ---- results

    /**
     * Makes readers see a segment's file as it is now.
     *
     * @param fromOffset the first offset that was restored; in a compacted log the next compaction reads its records
     *     again, since another replica may not have compacted them yet
     */
    public void restored(Expected expected, long fromOffset) {
        Segment segment = find(expected.segment().baseOffset());
        availability.doOnDisk(segment::closeFiles);
        segment.invalidateTransactions(); // the damage may have prevented a rebuild
        compaction.repaired(fromOffset);
    }

    /**
     * Prevents that closed segments are removed, until {@link #endRepair}: a repair must not bring back the file of a
     * deleted segment.
     */
    public void beginRepair() {
        segments.pin();
    }

    public void endRepair() {
        segments.unpin();
    }

    /** Returns the log's files, for use on other threads. */
    public SegmentFiles filesForRebuild() {
        return files.forRewrite();
    }

    /** Removes the damaged end of a closed segment, from {@code position} on; {@code offset} is the next one there. */
    public void cut(Expected expected, int position, long offset) {
        blockShard(() -> {
            try {
                find(expected.segment().baseOffset()).truncate(position, offset);
            } catch (DamagedLogException earlier) {
                // The end is removed. The code that reads the records before it reports their damage.
            }
        });
    }

    /** Accepts that offsets are missing: no replica has records there. */
    public void acceptGaps() {
        integrity.acceptGaps();
    }

    /** Writes the transaction index of the segment with an offset again. Blocks while it reads the batches' headers. */
    public void restoreAbortedTransactions(long offset) {
        blockShard(() -> {
            aborted.rebuild(find(offset));
            find(offset).transactionIndex().force();
        });
    }

    /**
     * Determines the producers' states and the aborted transactions again, after a batch was restored that recovery had
     * not been able to read. Blocks while it reads the headers of the batches after it.
     */
    public void restoreProducers(long fromOffset) {
        blockShard(() -> {
            appender.write();
            producers.restoreAfterRepair(fromOffset);
        });
    }

    private void blockShard(IoAction step) {
        availability.doOnDisk(() -> files.environment().disk().blockShard(step));
    }
}
