package io.tidemark.replication.compaction;

import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.log.DirtyPart;
import io.tidemark.replication.log.LogCompaction;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.segment.SegmentBatchReader;
import io.tidemark.replication.log.segment.SegmentBatchReader.SourceSegment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.producer.TransactionIndex;
import io.tidemark.replication.record.DamagedLogException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * One compaction of a log, in steps: finds the newest record of each key, then rewrites segment after segment without
 * the records that have a newer one. docs/internals/log.md shows it with a diagram.
 *
 * <p>Some steps block and run on an I/O thread ({@link #onIo}); the others run on the log's thread ({@link #onShard}).
 * {@link #stage} determines which of the two is next; they never run at the same time. Between the start and
 * {@link #end} the log must not be truncated, moved or closed.
 */
public final class LogCleaning {
    /** The next step. */
    public enum Stage {
        /** Reading the keys of the dirty part: on an I/O thread, piece by piece. */
        SCANNING,
        /** Rewriting a segment: on an I/O thread, piece by piece. */
        WRITING,
        /** Replacing the old segments in the log's list: on the log's thread. */
        REPLACING,
        /** Deleting the old segments: on an I/O thread. */
        DELETING,
        /** Renaming the new segment to its final name: on the log's thread. */
        RENAMING,
        /** Syncing the rename: on an I/O thread. */
        SYNCING,
        /** None: the compaction is complete. */
        DONE;

        public boolean isOnShard() {
            return this == REPLACING || this == RENAMING;
        }

        /** Whether the compaction may be stopped in this stage; the log is consistent then. */
        public boolean canStop() {
            return this == SCANNING || this == WRITING || this == DONE;
        }
    }

    /** The approximate number of bytes that are read in one step. */
    static final int PIECE_BYTES = 1 << 20;

    /** The free space in bytes that is always left on the disk: a full disk takes all of its logs offline. */
    static final long SPARE_BYTES = 64L << 20;

    /** The time in milliseconds for which a log is not compacted after a failure. */
    public static final long RETRY_DELAY_MS = 600_000;

    private static final long NO_OFFSET = -1;

    private final PartitionLog log;

    private final DirtyPart part;
    private final LogConfig config;
    private final long nowMs;
    private final SegmentFiles files;
    private final List<SourceSegment> sources = new ArrayList<>();
    private final List<Long> allBases = new ArrayList<>();
    private final CompactionRecordFilter.LastProducerBatches lastProducerBatches;
    private final long maxTableBytes;
    private final Queue<List<SourceSegment>> groups = new ArrayDeque<>();
    private final List<AbortedTransaction> kept = new ArrayList<>();
    private Stage stage = Stage.SCANNING;
    private @Nullable KeyOffsets newest;
    private @Nullable KeyScan scan;
    private @Nullable SegmentBatchReader scanned;
    private @Nullable CompactionRecordFilter filter;
    private @Nullable SegmentRewrite rewrite;
    private int moved;
    private long bytesBefore;
    private long bytesAfter;

    /**
     * Starts a compaction; on the log's thread. The directory's checkpoints must be written before its first step
     * ({@code LogDirectory#checkpoint}), so that after a crash the recovery point covers the compacted part.
     *
     * @param part the current result of {@link PartitionLog#dirtyPart}
     * @param maxTableBytes the maximal size of the key table
     */
    public LogCleaning(PartitionLog log, DirtyPart part, long maxTableBytes) {
        this.log = log;
        this.part = part;
        this.config = log.config();
        this.nowMs = log.owner().clock().agreedMs();
        this.files = log.compaction().begin();
        this.lastProducerBatches = new CompactionRecordFilter.LastProducerBatches(log,
                part.endOffset() < log.lastStableOffset() ? NO_OFFSET : part.endOffset() - 1);
        this.maxTableBytes = maxTableBytes;
        for (SourceSegment segment : log.compaction().segments()) {
            allBases.add(segment.baseOffset());
            if (segment.baseOffset() < part.endOffset() && segment.size() > 0)
                sources.add(segment);
        }
    }

    /** The next step. */
    public Stage stage() {
        return stage;
    }

    /** Returns the number of bytes that were read and written since the last call. */
    public int takeProcessedBytes() {
        int bytes = moved;
        moved = 0;
        return bytes;
    }

    /** The size of the rewritten segments before the compaction. */
    public long bytesBefore() {
        return bytesBefore;
    }

    /** The size of the rewritten segments now. */
    public long bytesAfter() {
        return bytesAfter;
    }

    // ---- on I/O threads

    /** Runs the next step, if it is one that may block. */
    public void onIo() throws IOException {
        try {
            switch (stage) {
                case SCANNING -> scanKeys();
                case WRITING -> write();
                case DELETING -> {
                    rewrite().replacement().deleteReplaced();
                    stage = Stage.RENAMING;
                }
                case SYNCING -> {
                    rewrite().replacement().sync();
                    nextGroup();
                }
                case REPLACING, RENAMING, DONE ->
                    throw new IllegalStateException(stage + " on an I/O thread");
            }
        } catch (KafkaException unreadable) {
            throw new LogCleaningAbortedException("its records cannot be read: " + unreadable.getMessage());
        }
    }

    private void scanKeys() throws IOException {
        KeyScan current = scan == null ? beginScan() : scan;
        scan = current;
        moved += current.step(PIECE_BYTES);
        if (!current.hasEnded())
            return;
        if (scanned != null)
            scanned.close();
        groupSegments(current.endOffset());
        nextGroup();
    }

    private KeyScan beginScan() throws IOException {
        requireRoom();
        List<AbortedTransaction> aborted = abortedTransactions();
        KeyOffsets table = new KeyOffsets(maxTableBytes, part.endOffset() - part.firstOffset());
        newest = table;
        filter = new CompactionRecordFilter(table, new CleanedTransactionMetadata(aborted, 0, kept::add),
                lastProducerBatches, part.firstOffset(), nowMs, config);
        SegmentBatchReader dirty = new SegmentBatchReader(files,
                sources.stream().filter(each -> each.endOffset() > part.firstOffset()).toList());
        scanned = dirty;
        return new KeyScan(dirty, part.firstOffset(), part.endOffset(),
                new CleanedTransactionMetadata(aborted, part.firstOffset(), _ -> {}), table);
    }

    private void requireRoom() throws IOException {
        long largest = config.rolling().segmentBytes();
        long all = 0;
        for (SourceSegment each : sources) {
            largest = Math.max(largest, each.size());
            all += each.size();
        }
        long free = files.environment().disk().usableBytes(files.directory());
        if (free - Math.min(largest, all) < SPARE_BYTES)
            throw new LogCleaningAbortedException("only " + free + " bytes are free on its disk");
    }

    /** Returns the transactions with records below the dirty part's end; their markers may be after it. */
    private List<AbortedTransaction> abortedTransactions() throws IOException {
        List<AbortedTransaction> found = new ArrayList<>();
        try {
            for (long base : allBases) {
                long upTo = files.transactionIndex(base).collect(0, part.endOffset(), Integer.MAX_VALUE,
                        found);
                if (upTo != TransactionIndex.MORE_SEGMENTS)
                    break;
            }
            return found;
        } catch (CorruptStateFileException e) {
            throw new LogCleaningAbortedException(String.valueOf(e.getMessage()));
        }
    }

    /** Groups adjacent segments that together fit into one. */
    private void groupSegments(long endOffset) {
        List<SourceSegment> groupSegments = new ArrayList<>();
        long bytes = 0;
        for (SourceSegment each : sources) {
            if (each.baseOffset() >= endOffset)
                break;
            if (!groupSegments.isEmpty() && !fits(each, groupSegments, bytes)) {
                groups.add(List.copyOf(groupSegments));
                groupSegments.clear();
                bytes = 0;
            }
            groupSegments.add(each);
            bytes += each.size();
        }
        if (!groupSegments.isEmpty())
            groups.add(List.copyOf(groupSegments));
    }

    private boolean fits(SourceSegment next, List<SourceSegment> groupSegments, long bytes) {
        return bytes + next.size() <= config.rolling().segmentBytes()
                && next.endOffset() - groupSegments.getFirst().baseOffset() <= Integer.MAX_VALUE
                && next.baseOffset() == groupSegments.getLast().endOffset();
    }

    private void nextGroup() throws IOException {
        List<SourceSegment> next = groups.poll();
        kept.clear();
        rewrite = next == null || filter == null || scan == null ? null
                : new SegmentRewrite(next, files, filter, scan.endOffset(),
                        config.rolling().indexIntervalBytes());
        stage = rewrite == null ? Stage.DONE : Stage.WRITING;
    }

    private void write() throws IOException {
        SegmentRewrite current = rewrite();
        int before = current.replacement().size();
        int read = current.step(PIECE_BYTES);
        moved += read + current.replacement().size() - before;
        if (read > 0)
            return;
        current.commit(kept);
        bytesBefore += current.bytesBefore();
        bytesAfter += current.replacement().size();
        stage = Stage.REPLACING;
    }

    private SegmentRewrite rewrite() {
        SegmentRewrite current = rewrite;
        if (current == null)
            throw new IllegalStateException("no segment is written");
        return current;
    }

    /** Closes files, frees memory and deletes an unfinished segment; {@link #end} must follow. */
    public void close() throws IOException {
        if (newest != null)
            newest.close();
        newest = null;
        if (scanned != null)
            scanned.close();
        SegmentRewrite current = rewrite;
        if (current == null)
            return;
        current.close();
        if (stage == Stage.WRITING)
            current.replacement().discard();
    }

    // ---- on the log's thread

    /** Runs the next step, if it is one that must not block. */
    public void onShard() {
        if (stage == Stage.REPLACING) {
            rewrite().replacement().replaceIn(log);
            stage = Stage.DELETING;
        } else {
            rewrite().replacement().renameIn(log);
            stage = Stage.SYNCING;
        }
    }

    /**
     * Ends the compaction, complete or not.
     *
     * @param failure the error that has stopped it, if any: the log is not compacted again for a while
     */
    public void end(@Nullable IOException failure) {
        LogCompaction compaction = log.compaction();
        compaction.end();
        if (stage == Stage.DONE && scan != null && filter != null) {
            compaction.completed(scan.endOffset());
            compaction.removeTombstonesAt(filter.nextDueMs());
        }
        if (failure != null)
            compaction.pauseUntil(nowMs + RETRY_DELAY_MS);
    }

    /** Whether a failure concerns only this log, not its disk. */
    public static boolean concernsOnlyThisLog(IOException failure) {
        return failure instanceof LogCleaningAbortedException || failure instanceof DamagedLogException;
    }

    /** The offset below which each key has one record; valid after the compaction is complete. */
    public long cleanedUpTo() {
        return scan == null ? part.firstOffset() : scan.endOffset();
    }
}
