package io.tidemark.replication.log;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.task.StopRequest;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.checkpoint.LogMarker;
import io.tidemark.replication.log.segment.IndexBuilder;
import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.log.segment.SegmentList;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers a segment after a crash: reads and checks every batch, rebuilds the indexes, and updates leader epochs and
 * producer states. Unflushed bytes may be torn; the segment is truncated there. A crash does not tear flushed bytes:
 * damage among them is bit rot, which is reported and left in the file for an analysis, and the batches after it are
 * used. Owned by one thread; blocks.
 */
final class SegmentRecovery {
    /** The suffix of a file with truncated bytes that no crash has torn. */
    static final String DAMAGED = ".damaged";

    /** How many records damaged bytes may have had: a greater gap shows that the next batch's offset is wrong. */
    private static final int MAX_DAMAGED_RECORDS = 1 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(SegmentRecovery.class);

    private final Segment segment;
    private final SegmentList segments;
    private final LeaderEpochs epochs;
    private final LogIntegrity integrity;
    private final AbortedTransactions aborted;
    private final LogProducers producers;
    private final int indexIntervalBytes;
    private final long flushedUpTo;
    private final boolean isEverythingWritten;
    private final StopRequest stop;
    private final List<Damage> rot = new ArrayList<>(0);
    private long next;
    private int cutBytes;
    private boolean isAfterDamage;
    private boolean isCompacted;
    private boolean hasCutWrittenBatches;

    /**
     * Prepares the recovery of a segment.
     *
     * @param flushedUpTo the offset below which a crash cannot have torn anything
     * @param isEverythingWritten whether a crash can have torn only the last batch
     * @param isCompacted whether the log is known to have gaps between its offsets
     * @param stop checked before each batch
     */
    SegmentRecovery(Segment segment, LogParts parts, LogConfig config, long flushedUpTo,
            boolean isEverythingWritten,
            boolean isCompacted, StopRequest stop) {
        this.isEverythingWritten = isEverythingWritten;
        this.isCompacted = isCompacted;
        this.segment = segment;
        this.segments = parts.segments();
        this.epochs = parts.epochs();
        this.integrity = parts.integrity();
        this.aborted = parts.aborted();
        this.producers = parts.producers();
        this.indexIntervalBytes = config.rolling().indexIntervalBytes();
        this.flushedUpTo = flushedUpTo;
        this.stop = stop;
        this.next = segment.baseOffset();
    }

    /** The offset after the segment's last record. */
    long nextOffset() {
        return next;
    }

    /** The number of bytes that were truncated. */
    int truncatedBytes() {
        return cutBytes;
    }

    /** Whether the truncated bytes were more than an interrupted write. */
    boolean hasCutWrittenBatches() {
        return hasCutWrittenBatches;
    }

    /** Whether the log was known to have gaps, or this segment has one. */
    boolean isCompacted() {
        return isCompacted;
    }

    /** The damage among flushed bytes. */
    List<Damage> bitRot() {
        return rot;
    }

    void run() throws IOException {
        segment.clearIndexes();
        aborted.truncateTo(segment, segment.baseOffset());
        try (IndexBuilder indexes = new IndexBuilder(segment, indexIntervalBytes)) {
            if (segment.writtenSize() > 0)
                scan(indexes);
        }
        if (rot.isEmpty())
            segment.markVerified();
    }

    private void scan(IndexBuilder indexes) throws IOException {
        BatchScanner scanner = BatchScanner.ofBatches(segment.openLog(false).file(), segment.writtenSize(),
                segment.files().environment().window());
        scan(scanner, indexes);
        if (scanner.position() == segment.writtenSize())
            return;
        hasCutWrittenBatches = next < flushedUpTo || (isEverythingWritten && !scanner.isAtPartialBatch());
        truncate(scanner.position());
    }

    private void scan(BatchScanner scanner, IndexBuilder indexes) throws IOException {
        while (true) {
            stop.check();
            Found found = scanner.peek();
            if (found == Found.END)
                return;
            String what = found == Found.DAMAGE ? scanner.damageReason() : findDisorder(scanner);
            if (what.isEmpty()) {
                addBatch(scanner.batch(), scanner.position(), indexes);
                scanner.advance();
            } else if (!skipDamage(scanner, what)) {
                return;
            }
        }
    }

    private void addBatch(RecordBatch batch, int position, IndexBuilder indexes) throws IOException {
        indexes.add(batch, position);
        if (batch.leaderEpoch() >= 0)
            epochs.assign(batch.leaderEpoch(), isAfterDamage ? batch.baseOffset() : next);
        producers.apply(batch, segment);
        if (batch.baseOffset() > next && !isAfterDamage) {
            isCompacted = true;
            integrity.allowGaps(); // a release that does not know the marker may have written the gap
        }
        next = batch.nextOffset();
        isAfterDamage = false;
    }

    /**
     * Returns what is wrong with the offsets or the epoch of a batch, which its checksum does not cover; empty if
     * nothing is.
     */
    private String findDisorder(BatchScanner scanner) throws IOException {
        RecordBatch batch = scanner.batch();
        long base = batch.baseOffset();
        if (base < next)
            return "its base offset " + base + " is less than " + next;
        if (batch.lastOffset() - segment.baseOffset() > Integer.MAX_VALUE) {
            return "its last offset " + batch.lastOffset() + " is too far from the segment's base offset";
        }
        if (batch.hasInvalidLeaderEpoch())
            return "its leader epoch " + batch.leaderEpoch() + " is invalid";
        if (batch.leaderEpoch() >= 0 && batch.leaderEpoch() < epochs.latestEpoch()) {
            return "its leader epoch " + batch.leaderEpoch() + " is less than " + epochs.latestEpoch();
        }
        int epochAfter = batch.leaderEpoch() > epochs.latestEpoch() ? epochAfter(scanner) : -1;
        if (epochAfter >= epochs.latestEpoch() && epochAfter >= 0 && epochAfter < batch.leaderEpoch()) {
            return "its leader epoch " + batch.leaderEpoch() + " is more than the next one's " + epochAfter;
        }
        if (base > next && !endsAtNextSegment(batch, scanner.position()) && isShifted(scanner))
            return "its base offset " + base + " should be " + next;
        return "";
    }

    private boolean endsAtNextSegment(RecordBatch batch, int position) {
        int following = segments.floor(segment.baseOffset()) + 1;
        return position + batch.sizeInBytes() == segment.writtenSize() && following < segments.count()
                && segments.get(following).baseOffset() == batch.nextOffset();
    }

    /** Returns whether a batch after a gap lies beyond the next one, or would join both neighbours without the gap. */
    private boolean isShifted(BatchScanner scanner) throws IOException {
        long base = scanner.batch().baseOffset();
        long endWithoutGap = next + scanner.batch().nextOffset() - base;
        long after = offsetAfter(scanner);
        return base >= after || endWithoutGap == after;
    }

    /** Returns the offset that the base offset of the scanner's batch must be below: that of the next batch, if any. */
    private long offsetAfter(BatchScanner scanner) throws IOException {
        int here = scanner.position();
        long atEnd = offsetAfterLast(scanner.batch());
        scanner.advance();
        long after = scanner.peek() == Found.BATCH ? scanner.batch().baseOffset() : atEnd;
        scanner.seek(here).peek();
        return after;
    }

    /**
     * A gap before the last batch counts as damage only with evidence: the log is marked as gapless, or the batch would
     * end at the flushed offset without the gap. A damaged batch before it leaves a gap too.
     */
    private long offsetAfterLast(RecordBatch batch) {
        boolean fitsWithoutGap = next + batch.nextOffset() - batch.baseOffset() == flushedUpTo;
        if (isCompacted || (integrity.mayHaveGaps() && !fitsWithoutGap))
            return Long.MAX_VALUE;
        return Math.max(flushedUpTo, isAfterDamage ? next + MAX_DAMAGED_RECORDS : 0);
    }

    /** Returns the leader epoch of the next batch, which may be in the next segment; or -1. */
    private int epochAfter(BatchScanner scanner) throws IOException {
        int here = scanner.position();
        scanner.advance();
        int after = switch (scanner.peek()) {
            case BATCH -> scanner.batch().leaderEpoch();
            case END -> firstEpochOfNextSegment();
            case DAMAGE -> -1;
        };
        scanner.seek(here).peek();
        return after;
    }

    private int firstEpochOfNextSegment() throws IOException {
        int next = segments.floor(segment.baseOffset()) + 1;
        if (next >= segments.count())
            return -1;
        BatchScanner scanner = segments.get(next).headers();
        return scanner.peek() == Found.BATCH ? scanner.batch().leaderEpoch() : -1;
    }

    /** Skips damage among flushed bytes; returns false in the unflushed tail, or if no batch follows. */
    private boolean skipDamage(BatchScanner scanner, String what) throws IOException {
        int at = scanner.position();
        long maxOffset = segment.baseOffset() + Integer.MAX_VALUE;
        boolean isTorn = next >= flushedUpTo
                && !(isEverythingWritten && scanner.skipDamage(next, maxOffset));
        if (isTorn)
            return false;
        Damage damage = new Damage(segment.path(), at, next, what);
        rot.add(damage);
        LOG.error("Corruption detected: {}. The batch is not served, and is left in the file.", damage);
        isAfterDamage = true;
        return next >= flushedUpTo || scanner.skipDamage(next, maxOffset);
    }

    private void truncate(int position) throws IOException {
        cutBytes = segment.writtenSize() - position;
        if (hasCutWrittenBatches)
            keepCopy(position);
        LOG.warn(
                "Truncated {} to {} bytes, with end offset {}: the remaining {} bytes are not complete batches",
                segment.path(),
                position, next, cutBytes);
        DiskFile file = segment.openLog(true).file();
        LogMarker.TRUNCATING.set(segment.files().environment().disk(), segment.files().directory());
        file.truncate(position);
        file.force();
        LogMarker.TRUNCATING.clear(segment.files().environment().disk(), segment.files().directory());
        segment.applyTruncation(position);
    }

    /** Copies truncated bytes to another file, since they may hold acknowledged records. */
    private void keepCopy(int position) throws IOException {
        Disk disk = segment.files().environment().disk();
        Path copy = segment.path().resolveSibling(segment.path().getFileName() + "." + position + DAMAGED);
        ByteBuffer chunk = ByteBuffer.allocate(BatchScanner.WHOLE_WINDOW_BYTES);
        try (DiskFile to = disk.open(copy, Disk.Mode.APPEND)) {
            to.truncate(0);
            for (int at = position; at < segment.writtenSize(); at += chunk.limit()) {
                chunk.clear().limit(Math.min(chunk.capacity(), segment.writtenSize() - at));
                segment.openLog(false).file().read(chunk, at);
                to.append(chunk.flip());
            }
            to.force();
        }
        disk.syncDirectory(segment.files().directory());
        LOG.error("The bytes truncated from {} are damaged, not torn by a crash; they are kept in {}",
                segment.path(), copy);
    }
}
