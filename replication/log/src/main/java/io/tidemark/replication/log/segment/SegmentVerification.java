package io.tidemark.replication.log.segment;

import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.record.BatchOrder;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import io.tidemark.replication.record.Damage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.BitSet;

/**
 * Detects bit rot before damaged bytes are served: reads the parts of a segment that this process has not written
 * recently, verifies each batch's checksum, and remembers the result for a while, so that only the first of several
 * readers pays for it. Owned by the segment's thread.
 */
final class SegmentVerification {
    /** The unit of verification: the batches that begin in these bytes. */
    static final int CHUNK_BYTES = 1 << 20;

    /**
     * How long a result is valid: bytes rot on disk, not in the page cache. It ends earlier if a program has written to
     * the file.
     */
    static final long VALID_FOR_NANOS = 600_000_000_000L;

    private static final String OUT_OF_ORDER = "its offsets or its epoch are out of order";

    private final Segment segment;
    private final BitSet verifiedChunks = new BitSet();
    private long verifiedSince;
    private long modifiedMs;
    private long endOffset;
    private int latestEpoch;
    private int firstEpoch;
    private int epochBefore;
    private int damagedAt;
    private String what = "";

    SegmentVerification(Segment segment) {
        this.segment = segment;
    }

    /** As {@link Segment#intactUntil}, for batches that all may have rotted. */
    int intactUntil(int from, int to, long endOffset, LeaderEpochs epochs) throws IOException {
        this.endOffset = endOffset;
        int lastEpoch = epochs.epochFor(endOffset - 1);
        this.latestEpoch = lastEpoch >= 0 ? lastEpoch : epochs.latestEpoch();
        this.firstEpoch = epochs.epochFor(segment.baseOffset());
        this.epochBefore = epochs.epochFor(segment.baseOffset() - 1);
        expire();
        for (int chunk = from / CHUNK_BYTES; (long) chunk * CHUNK_BYTES < to; chunk++) {
            if (verifiedChunks.get(chunk))
                continue;
            if (verify(chunk)) {
                verifiedChunks.set(chunk);
                continue;
            }
            int first = firstBatchFrom(chunk * CHUNK_BYTES);
            int damaged = firstDamage(first, Math.max(from, first), Math.min(to, chunkEnd(chunk)));
            if (damaged < to)
                return damaged;
        }
        return to;
    }

    /** The damage that the last verification has found at its first batch, which contains {@code offset}. */
    Damage damageAt(long offset) {
        return new Damage(segment.path(), damagedAt, offset, what);
    }

    private boolean verify(int chunk) throws IOException {
        int end = chunkEnd(chunk);
        int first = firstBatchFrom(chunk * CHUNK_BYTES);
        return firstDamage(first, first, end) >= end;
    }

    private int chunkEnd(int chunk) {
        return (int) Math.min((chunk + 1L) * CHUNK_BYTES, segment.writtenSize());
    }

    /**
     * Returns the position of the first damage in the batches from {@code start} to {@code end - 1}, or {@code end}.
     * The intact batches from {@code first} on determine the expected offset and epoch.
     */
    private int firstDamage(int first, int start, int end) throws IOException {
        BatchOrder order = orderBefore(first, start);
        ByteBuffer window = segment.files().environment().window();
        BatchScanner scanner = BatchScanner
                .ofBatches(segment.openLog(false).file(), segment.writtenSize(), window)
                .seek(start);
        while (scanner.position() < end) {
            if (scanner.peek() != Found.BATCH)
                return damaged(scanner.position(), scanner.damageReason());
            int misplaced = order.check(scanner.batch(), scanner.position());
            if (misplaced >= start && misplaced < end)
                return damaged(misplaced, OUT_OF_ORDER);
            scanner.advance();
        }
        return misplacedBefore(start, end, scanner, order);
    }

    private BatchOrder newOrder() {
        return new BatchOrder(segment.baseOffset(), endOffset, epochBefore, firstEpoch, latestEpoch);
    }

    private BatchOrder orderBefore(int first, int start) throws IOException {
        BatchOrder order = newOrder();
        BatchScanner scanner = BatchScanner.ofHeaders(segment.openLog(false).file(), segment.writtenSize(),
                segment.files().environment().window()).seek(first);
        while (scanner.position() < start && scanner.peek() == Found.BATCH) {
            if (scanner.loadWhole() == Found.BATCH)
                order.check(scanner.batch(), scanner.position());
            else
                order = newOrder();
            scanner.advance();
        }
        return order;
    }

    /** Checks the batch after the end, which may show that the last one before it is out of order. */
    private int misplacedBefore(int start, int end, BatchScanner scanner, BatchOrder order)
            throws IOException {
        if (scanner.peek() != Found.BATCH)
            return end;
        int misplaced = order.check(scanner.batch(), scanner.position());
        return misplaced >= start && misplaced < end ? damaged(misplaced, OUT_OF_ORDER) : end;
    }

    private int damaged(int position, String finding) {
        damagedAt = position;
        what = finding;
        return position;
    }

    /** Returns the position of the first batch at {@code position} or later, as far as headers are readable. */
    private int firstBatchFrom(int position) throws IOException {
        if (position == 0)
            return 0;
        BatchScanner scanner = segment.headersBefore(position);
        while (scanner.position() < position && scanner.peek() == Found.BATCH) scanner.advance();
        return scanner.position();
    }

    private void expire() throws IOException {
        long now = segment.files().environment().clock().monotonicNanos();
        long modified = modifiedMs();
        if (verifiedChunks.isEmpty())
            verifiedSince = now;
        if (now - verifiedSince < VALID_FOR_NANOS && modified == modifiedMs)
            return;
        verifiedChunks.clear();
        verifiedSince = now;
        modifiedMs = modified;
    }

    /** The time of the last write to a closed segment's file; constant for a segment that grows. */
    private long modifiedMs() throws IOException {
        if (segment.writtenSize() > segment.verifiedFrom())
            return 0;
        try {
            return segment.files().environment().disk().modifiedMs(segment.path());
        } catch (NoSuchFileException missing) {
            return 0; // the open file can be read nevertheless
        }
    }
}
