package io.tidemark.replication.log.segment;

import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.util.BitSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Skips the batches of a segment that compaction has left without records. Short-lived producers leave thousands of
 * them in a row, so one search reads a bounded number of pieces of the file; the skipped pieces are remembered, and the
 * next search continues after them. Owned by the segment's thread.
 */
final class EmptiedBatches {
    /** About 17,000 batches. */
    static final int PIECE_BYTES = 1 << 20;

    /** The pieces in which no batch with records begins. */
    private final BitSet emptied = new BitSet();

    /** Whether all batches of a segment of this size are known to be empty. */
    boolean isAllOf(int segmentBytes) {
        return (long) emptied.nextClearBit(0) * PIECE_BYTES >= segmentBytes;
    }

    /** As {@link Segment#skipEmptied}. */
    @Nullable
    BatchScanner skip(Segment segment, int position, boolean mayGrow, BooleanSupplier takePiece)
            throws IOException {
        BatchScanner scanner = segment.headers().seek(position);
        int size = segment.writtenSize();
        while (scanner.position() < size) {
            int at = scanner.position();
            int piece = at / PIECE_BYTES;
            long pieceEnd = Math.min((piece + 1L) * PIECE_BYTES, size);
            if (emptied.get(piece)) {
                scanner.seek(firstFrom(pieceEnd, at));
                continue;
            }
            if (!takePiece.getAsBoolean())
                return null;
            if (findRecords(segment, scanner, pieceEnd))
                return scanner;
            boolean isWhole = at % PIECE_BYTES < RecordBatch.HEADER_BYTES && (pieceEnd < size || !mayGrow);
            if (isWhole)
                emptied.set(piece);
        }
        return scanner;
    }

    /**
     * Returns the first position at {@code end} or later at which a batch begins; all batches from {@code at} to there
     * are bare headers.
     */
    private static int firstFrom(long end, int at) {
        long headers = (end - at + RecordBatch.HEADER_BYTES - 1) / RecordBatch.HEADER_BYTES;
        return (int) Math.min(Integer.MAX_VALUE, at + headers * RecordBatch.HEADER_BYTES);
    }

    private static boolean findRecords(Segment segment, BatchScanner scanner, long end) throws IOException {
        int from = scanner.position();
        long next = segment.baseOffset();
        while (scanner.position() < end) {
            if (scanner.peek() != Found.BATCH)
                throw SegmentRepair.firstDamage(segment, from, segment.damaged(scanner, next));
            if (!scanner.batch().isEmptied())
                return true;
            next = scanner.batch().nextOffset();
            scanner.advance();
        }
        return false;
    }
}
