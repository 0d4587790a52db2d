package io.tidemark.replication.log.segment;

import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import io.tidemark.replication.record.DamagedLogException;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Corrects a segment's size, timestamps and indexes by its batches, which it reads and never changes. */
final class SegmentRepair {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentRepair.class);

    private SegmentRepair() {}

    /**
     * Reads the headers from the last index entry to the end, and sets the segment's size and timestamps.
     *
     * @return the offset after the segment's last record
     * @throws DamagedLogException if the last batch does not end at the file's end
     */
    static long readTail(Segment segment) throws IOException {
        TimeIndex times = segment.timeIndex();
        if (times.file().count() > 0
                && !segment.timestamps().isOfBatchAt(times.lastOffset(), times.lastTimestamp()))
            rebuildIndexes(segment);
        int last = segment.offsetIndex().file().count() - 1;
        int from = last < 0 ? 0 : segment.offsetIndex().position(last);
        if (from >= segment.writtenSize() && segment.writtenSize() > 0) {
            rebuildIndexes(segment);
            return readTail(segment);
        }
        long maxTimestamp = segment.timeIndex().lastTimestamp();
        long offsetOfMax = segment.timeIndex().lastOffset();
        long next = segment.baseOffset();
        BatchScanner scanner = segment.headers().seek(from);
        while (scanner.peek() == Found.BATCH) {
            RecordBatch batch = scanner.batch();
            if (batch.newestRecordMs() > maxTimestamp) {
                maxTimestamp = batch.newestRecordMs();
                offsetOfMax = batch.lastOffset();
            }
            next = batch.nextOffset();
            scanner.advance();
        }
        if (scanner.position() < segment.writtenSize())
            throw segment.damaged(scanner, next);
        segment.applyScan(segment.writtenSize() - from);
        segment.timestamps().setMax(maxTimestamp, offsetOfMax);
        return next;
    }

    /** As {@link #readTail}; damage may be that of an index, so it tries once more with rebuilt ones. */
    static long readTailOrRebuild(Segment segment) throws IOException {
        try {
            return readTail(segment);
        } catch (DamagedLogException indexMayBeWrong) {
            rebuildIndexes(segment);
            return readTail(segment);
        }
    }

    /**
     * Updates the greatest timestamp with the batches from the last index entry on, as far as their headers are
     * readable. An index written by an earlier version may ignore batches whose headers lack the greatest timestamp.
     */
    static void readNewestOfTail(Segment segment) throws IOException {
        int last = segment.offsetIndex().file().count() - 1;
        if (last < 0)
            return;
        try {
            long offset = segment.offsetIndex().offset(last);
            for (BatchScanner scanner = segment.find(offset); scanner.peek() == Found.BATCH; scanner
                    .advance())
                segment.timestamps().updateMax(scanner.batch());
        } catch (DamagedLogException damage) {
            // The code that reads the records reports it.
        }
    }

    /**
     * Returns the first damage at or before the one found. Headers have led to a position without a batch; the cause
     * may be an earlier batch with a wrong length. So this looks for the first batch from {@code position} on with a
     * wrong checksum.
     */
    static DamagedLogException firstDamage(Segment segment, int position, DamagedLogException found)
            throws IOException {
        BatchScanner scanner = BatchScanner.ofBatches(segment.bytes(), segment.writtenSize(),
                segment.files().environment().window()).seek(position);
        long next = segment.baseOffset();
        while (scanner.position() < found.damage().position()) {
            if (scanner.peek() != Found.BATCH)
                return segment.damaged(scanner, next);
            next = scanner.batch().nextOffset();
            scanner.advance();
        }
        return found;
    }

    /**
     * Handles an index entry that does not point to its batch. If the batches themselves are damaged up to that
     * position, throws the damage; otherwise the index is wrong, and is rebuilt.
     */
    static void rebuildIndexUnlessLogIsDamaged(Segment segment, int position) throws IOException {
        BatchScanner scanner = BatchScanner.ofHeaders(segment.bytes(), segment.writtenSize(),
                segment.files().environment().window());
        long next = segment.baseOffset();
        Found found = scanner.peek();
        while (found == Found.BATCH && scanner.position() < position) {
            next = scanner.batch().nextOffset();
            scanner.advance();
            found = scanner.peek();
        }
        if (found == Found.DAMAGE)
            throw firstDamage(segment, 0, segment.damaged(scanner, next));
        segment.scanWhole(() -> {
            LOG.warn("The index {} does not match its segment; rebuilding it",
                    segment.offsetIndex().file().path());
            writeIndexes(segment);
        });
    }

    /** Rebuilds both indexes from the headers of the batches, as far as these are readable. */
    static void rebuildIndexes(Segment segment) throws IOException {
        segment.scanWhole(() -> writeIndexes(segment));
    }

    private static void writeIndexes(Segment segment) throws IOException {
        segment.clearIndexes();
        try (IndexBuilder builder = new IndexBuilder(segment,
                OffsetIndex.DEFAULT_INTERVAL_BYTES)) {
            BatchScanner scanner = BatchScanner.ofHeaders(segment.bytes(),
                    segment.writtenSize(),
                    segment.files().environment().window());
            long next = segment.baseOffset();
            while (scanner.peek() == Found.BATCH) {
                RecordBatch batch = scanner.batch();
                boolean isPlausible = batch.baseOffset() >= next
                        && batch.lastOffset() - segment.baseOffset() <= Integer.MAX_VALUE;
                if (isPlausible) {
                    builder.add(batch, scanner.position());
                    next = batch.nextOffset();
                }
                scanner.advance();
            }
        }
        segment.finish();
    }
}
