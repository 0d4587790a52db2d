package io.tidemark.replication.log.segment;

import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import java.io.IOException;

/**
 * Finds a batch in a segment by the offset index and the headers after the entry. An index has no checksum, so each
 * entry is compared with the batch that it points to.
 */
final class BatchSearch {
    private BatchSearch() {}

    /** As {@link Segment#find}. */
    static BatchScanner byOffset(Segment segment, long offset) throws IOException {
        OffsetIndex index = segment.offsetIndex();
        long entry = index.entryBefore(offset);
        if (entry == OffsetIndex.NO_ENTRY)
            return scanTo(segment, segment.headers(), offset);
        long indexedOffset = index.offsetOf(entry);
        int position = OffsetIndex.positionOf(entry);
        BatchScanner scanner = segment.headers().seek(position);
        boolean right = position >= 0 && position < segment.writtenSize() && scanner.peek() == Found.BATCH
                && scanner.batch().lastOffset() == indexedOffset;
        if (right)
            return indexedOffset >= offset ? scanner : scanTo(segment, scanner, offset);
        SegmentRepair.rebuildIndexUnlessLogIsDamaged(segment, position);
        int from = index.positionBefore(offset);
        return scanTo(segment, segment.headers().seek(from), offset);
    }

    private static BatchScanner scanTo(Segment segment, BatchScanner scanner, long offset)
            throws IOException {
        int from = scanner.position();
        long next = segment.baseOffset();
        while (true) {
            switch (scanner.peek()) {
                case BATCH -> {
                    if (scanner.batch().lastOffset() >= offset)
                        return scanner;
                    next = scanner.batch().nextOffset();
                    scanner.advance();
                }
                case END -> {
                    return scanner;
                }
                case DAMAGE -> throw SegmentRepair.firstDamage(segment, from, segment.damaged(scanner, next));
            }
        }
    }

    /** As {@link Segment#headersBefore}. */
    static BatchScanner byPosition(Segment segment, int position) throws IOException {
        OffsetIndex index = segment.offsetIndex();
        long entry = index.entryAtOrBefore(position - 1);
        BatchScanner scanner = segment.headers();
        int start = OffsetIndex.positionOf(entry);
        if (entry == OffsetIndex.NO_ENTRY || start < 0 || start >= position)
            return scanner;
        // The index may be corrupt.
        boolean isRight = scanner.seek(start).peek() == Found.BATCH
                && scanner.batch().lastOffset() == index.offsetOf(entry);
        return isRight ? scanner : scanner.seek(0);
    }
}
