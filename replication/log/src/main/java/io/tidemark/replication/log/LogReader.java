package io.tidemark.replication.log;

import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.log.segment.SegmentList;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.DamagedLogException;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.record.LogRead.Damaged;
import io.tidemark.replication.record.LogRead.Nothing;
import io.tidemark.replication.record.LogRead.OutOfRange;
import io.tidemark.replication.record.LogRead.Records;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.RecentBatches;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.SharedFile;
import io.tidemark.replication.record.TailVerification;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the region of a file for a fetch. Does not read the records, except where bit rot is possible: there it
 * verifies them first, and does not return damaged ones. Owned by the log's thread.
 */
final class LogReader {
    /** The kinds of readers. */
    enum Reader {
        /** A reader that verifies the records itself: only indexes and headers are read here. */
        CHECKING,
        /** A reader that gets all batches as they are, such as a follower. */
        COPYING,
        /** As {@link #COPYING}, but the region ends with a whole batch, and its end offset follows that batch. */
        REPLICATING,
        /**
         * A consumer. Its responses never begin with batches that compaction has emptied: Kafka's own client skips
         * them, but most others fetch the same offset again and again, or fail.
         */
        CONSUMING
    }

    /** The number of pieces with emptied batches that one read may scan. */
    static final int MAX_EMPTIED_PIECES = 8;

    private static final long NEAR_END_BYTES = 4 << 20;

    private final SegmentList segments;
    private final LeaderEpochs epochs;
    private final OffsetBounds offsets;
    private final LogAvailability availability;
    private final LogIntegrity integrity;

    /** The reader of the current read, and the number of pieces with empty batches that it may still skip. */
    private Reader reader = Reader.COPYING;
    private int piecesLeft;
    private final BooleanSupplier takePiece = this::takePiece;

    /** The position of the current read's first batch, and its size in bytes. */
    private int position;
    private int firstBytes;

    /** Where the tail of the current read's segment began; the records from there on are not verified. */
    private long bufferedFrom;

    LogReader(SegmentList segments, LeaderEpochs epochs, OffsetBounds offsets, LogAvailability availability,
            LogIntegrity integrity) {
        this.segments = segments;
        this.epochs = epochs;
        this.offsets = offsets;
        this.availability = availability;
        this.integrity = integrity;
    }

    /** As {@link PartitionLog#read}. */
    LogRead read(long offset, long upTo, int maxBytes, boolean atLeastOneBatch, Reader newReader) {
        return read(offsets.logStartOffset(), offset, upTo, maxBytes, atLeastOneBatch, newReader);
    }

    /** As {@link LogPin#read}. */
    LogRead readRetained(long offset, long upTo, int maxBytes) {
        return read(Math.min(segments.first().baseOffset(), offsets.logStartOffset()), offset, upTo, maxBytes,
                true, Reader.REPLICATING);
    }

    private LogRead read(long start, long offset, long upTo, int maxBytes, boolean atLeastOneBatch,
            Reader newReader) {
        if (availability.isHeld() && newReader != Reader.CHECKING)
            return Nothing.AT_END;
        availability.checkOnline();
        long end = offsets.logEndOffset();
        if (offset < start || offset > end)
            return new OutOfRange(offsets.logStartOffset(), end);
        long bound = Math.min(upTo, end);
        if (offset >= bound)
            return Nothing.AT_END;
        try {
            reader = newReader;
            piecesLeft = MAX_EMPTIED_PIECES;
            return find(offset, bound, maxBytes, atLeastOneBatch);
        } catch (DamagedLogException e) {
            return new Damaged(e.damage());
        } catch (IOException e) {
            throw availability.fail(e);
        }
    }

    /** As {@link PartitionLog#isNearEnd}. It assumes records of equal size, since a lookup might need the disk. */
    boolean isNearEnd(long offset) {
        Segment active = segments.active();
        long end = offsets.logEndOffset();
        return active.recent() != null && offset >= active.baseOffset()
                && (end - offset) * active.writtenSize() <= NEAR_END_BYTES * (end - active.baseOffset());
    }

    private LogRead find(long offset, long bound, int maxBytes, boolean atLeastOneBatch) throws IOException {
        for (int i = Math.max(0, segments.floor(offset)); i < segments.count(); i++) {
            Segment segment = segments.get(i);
            if (segment.baseOffset() >= bound)
                break;
            if (reader == Reader.CONSUMING && segment.isKnownEmpty())
                continue;
            findFirst(i, offset);
            if (reader == Reader.CONSUMING && firstBytes == RecordBatch.HEADER_BYTES && !skipEmptied(i))
                return Nothing.SEARCHING;
            LogRead read = readSegment(i, offset, bound, maxBytes, atLeastOneBatch ? firstBytes : 0);
            if (read != null)
                return read;
        }
        return Nothing.AT_END;
    }

    /** Finds the batch of a segment that contains an offset, or the first one after it. */
    private void findFirst(int index, long offset) throws IOException {
        Segment segment = segments.get(index);
        RecentBatches recent = segment.recent();
        int known = recent == null ? RecentBatches.UNKNOWN : recent.indexOf(offset);
        if (recent != null && known != RecentBatches.UNKNOWN) {
            position = recent.position(known);
            firstBytes = recent.sizeInBytes(known);
            return;
        }
        BatchScanner found = segment.find(offset);
        setFirstBatch(found, segment);
        // The scanner's batch is in shared memory that the next lookup overwrites.
        long foundOffset = firstBytes > 0 ? found.batch().baseOffset() : endOffset(index);
        if (offset >= segment.baseOffset() && offset < foundOffset) {
            verifyGap(index, offset, position);
            if (integrity.isGapless() || (index == 0 && integrity.hasLostStart()))
                throw new DamagedLogException(new Damage(segment.path(), position, offset,
                        "the records from here to offset " + foundOffset + " are missing"));
        }
    }

    private void setFirstBatch(BatchScanner found, Segment segment) {
        position = found.position();
        firstBytes = position < segment.writtenSize() ? found.batch().sizeInBytes() : 0;
    }

    /** Skips to the first batch with records; returns false if that exceeds the budget of one read. */
    private boolean skipEmptied(int index) throws IOException {
        Segment segment = segments.get(index);
        boolean isActive = index == segments.count() - 1;
        BatchScanner found = segment.skipEmptied(position, isActive, takePiece);
        if (found != null)
            setFirstBatch(found, segment);
        return found != null;
    }

    private boolean takePiece() {
        return piecesLeft-- > 0;
    }

    /**
     * Returns what a segment has from {@link #position} on; null if the records are in the next segment.
     *
     * @param minBytes the minimum to return if the segment has it, even if it exceeds {@code maxBytes}
     */
    private @Nullable LogRead readSegment(int index, long offset, long bound, int maxBytes, int minBytes)
            throws IOException {
        Segment segment = segments.get(index);
        int from = position;
        int end = endOf(index, bound);
        if (from >= end)
            return null;
        int bytes = Math.min(Math.max(maxBytes, minBytes), end - from);
        // Kafka's client fails if a response has only the beginning of a batch.
        if (bytes < firstBytes && bytes < end - from)
            return Nothing.BATCH_TOO_LARGE;
        bufferedFrom = reader == Reader.CHECKING ? Long.MAX_VALUE
                : segment.openLog(false).file().bufferedFrom();
        if (reader != Reader.CHECKING)
            bytes = segment.readableUntil(from, from + Math.min(bytes, firstBytes), from + bytes,
                    endOffset(index), epochs) - from;
        if (from == 0 && index > 0)
            segments.get(index - 1).passed();
        if (bytes == 0)
            return new Damaged(segment.damageAt(offset));
        return reader == Reader.REPLICATING && from + bytes < end
                ? wholeBatches(index, offset, from, from + bytes)
                : region(index, from, bytes, bound);
    }

    /** Returns the batches from the position {@code from} on that end at {@code to} or before. */
    private LogRead wholeBatches(int index, long offset, int from, int to) throws IOException {
        Segment segment = segments.get(index);
        BatchScanner scanner = segment.headersBefore(to);
        if (scanner.position() < from)
            scanner.seek(from);
        long nextOffset = offset;
        while (scanner.peek() == BatchScanner.Found.BATCH) {
            if (scanner.batch().sizeInBytes() > to - scanner.position()) {
                nextOffset = scanner.batch().baseOffset();
                break;
            }
            nextOffset = scanner.batch().nextOffset();
            scanner.advance();
        }
        return scanner.position() == from ? new Damaged(segment.damageAt(offset))
                : region(index, from, scanner.position() - from, nextOffset);
    }

    /**
     * Verifies a gap: no batch of the segment contains the offset, either because it was compacted away, or because a
     * damaged batch has a wrong header. Checks only the batches that the search has passed, since the whole segment
     * would take seconds.
     */
    private void verifyGap(int index, long offset, int position) throws IOException {
        Segment segment = segments.get(index);
        int from = segment.offsetIndex().positionBefore(offset);
        if (segment.intactUntil(from, position, endOffset(index), epochs) < position)
            throw new DamagedLogException(segment.damageAt(offset));
    }

    /** Returns the end position of a segment's batches below {@code bound}. */
    private int endOf(int index, long bound) throws IOException {
        Segment segment = segments.get(index);
        return bound >= endOffset(index) ? segment.writtenSize() : segment.positionOf(bound);
    }

    private long endOffset(int index) {
        boolean hasNext = index + 1 < segments.count();
        return hasNext ? segments.get(index + 1).baseOffset() : offsets.logEndOffset();
    }

    private Records region(int index, int from, int bytes, long bound) throws IOException {
        SharedFile file = segments.get(index).openLog(false).retain();
        long endOffset = Math.min(bound, endOffset(index));
        TailVerification tail = from + bytes <= bufferedFrom ? null
                : new TailVerification(file.file(), from, from + bytes, bufferedFrom, endOffset,
                        epochs.latestEpoch());
        return new Records(new LogRegion(file, from, bytes, endOffset, tail));
    }
}
