package io.tidemark.replication.log.segment;

import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.record.BatchOrder;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.FileBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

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

    /** How far a read goes beyond its chunk, for the end of the last batch and the batch after it. */
    private static final int OVERLAP_BYTES = 64 << 10;

    private static final String OUT_OF_ORDER = "its offsets or its epoch are out of order";

    private final Segment segment;
    private BitSet verifiedChunks = new BitSet();
    private long verifiedSince;
    private long modifiedMs;
    private long endOffset;
    private int latestEpoch;
    private int firstEpoch;
    private int epochBefore;
    private int damagedAt;
    private @Nullable SegmentLoads loads;
    private String what = "";

    SegmentVerification(Segment segment) {
        this.segment = segment;
    }

    /** Sets the bounds of the batches' offsets and epochs, and forgets outdated results. Called before each read. */
    void update(long endOffset, LeaderEpochs epochs) throws IOException {
        this.endOffset = endOffset;
        int lastEpoch = epochs.epochFor(endOffset - 1);
        this.latestEpoch = lastEpoch >= 0 ? lastEpoch : epochs.latestEpoch();
        this.firstEpoch = epochs.epochFor(segment.baseOffset());
        this.epochBefore = epochs.epochFor(segment.baseOffset() - 1);
        expire();
    }

    /** The loads of the segment, which end together with these results when it is truncated or closed. */
    SegmentLoads loads() {
        if (loads == null)
            loads = new SegmentLoads(segment);
        return loads;
    }

    boolean isVerified(int chunk) {
        return verifiedChunks.get(chunk);
    }

    /** As {@link Segment#intactUntil}, for batches that all may have rotted. */
    int intactUntil(int from, int to) throws IOException {
        for (int chunk = from / CHUNK_BYTES; (long) chunk * CHUNK_BYTES < to; chunk++) {
            if (verifiedChunks.get(chunk))
                continue;
            boolean isOnlyInFile = isOnlyInFile(chunk);
            if (verify(chunk)) {
                verifiedChunks.set(chunk, isOnlyInFile);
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

    /** A check that has read from the tail does not hold for the file, which is read once the tail has moved on. */
    private boolean isOnlyInFile(int chunk) {
        return chunkEnd(chunk) <= segment.bufferedFrom();
    }

    private boolean verify(int chunk) throws IOException {
        int end = chunkEnd(chunk);
        int first = firstBatchFrom(chunk * CHUNK_BYTES);
        return firstDamage(first, first, end) >= end;
    }

    int chunkEnd(int chunk) {
        return (int) Math.min((chunk + 1L) * CHUNK_BYTES, segment.writtenSize());
    }

    /**
     * Returns the position of the first damage in the batches from {@code start} to {@code end - 1}, or {@code end}.
     * The intact batches from {@code first} on determine the expected offset and epoch.
     */
    private int firstDamage(int first, int start, int end) throws IOException {
        BatchOrder order = orderBefore(first, start);
        ByteBuffer window = segment.files().environment().window();
        FileBytes bytes = segment.bytes().mostlyWithin(start, (long) end + OVERLAP_BYTES);
        BatchScanner scanner = BatchScanner.ofBatches(bytes, segment.writtenSize(), window).seek(start);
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
        BatchScanner scanner = BatchScanner.ofHeaders(segment.bytes(), segment.writtenSize(),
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
        verifiedChunks = new BitSet(); // checks that are running report to the old one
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

    /** Prepares the verification of a chunk on another thread. */
    ChunkCheck prepare(int chunk) throws IOException {
        long entry = chunk == 0 ? OffsetIndex.NO_ENTRY
                : segment.offsetIndex().entryAtOrBefore(chunk * CHUNK_BYTES);
        return new ChunkCheck(chunk, entry == OffsetIndex.NO_ENTRY ? 0 : OffsetIndex.positionOf(entry));
    }

    /**
     * The verification of one chunk on another thread. It only ever reports that the chunk is intact. Otherwise the
     * segment's thread verifies the chunk again, from the page cache, and so finds the place of the damage.
     */
    final class ChunkCheck {
        private final BitSet results = verifiedChunks;
        private final BatchOrder order = newOrder();
        private final int size = segment.writtenSize();
        private final int chunk;
        private final int end;
        private final int indexedPosition;
        private final boolean isOnlyInFile;
        private boolean isIntact;

        private ChunkCheck(int chunk, int indexedPosition) {
            this.chunk = chunk;
            this.end = chunkEnd(chunk);
            this.isOnlyInFile = isOnlyInFile(chunk);
            this.indexedPosition = indexedPosition;
        }

        /** Blocks; on any thread. */
        void run(DiskFile file, ByteBuffer window) {
            FileBytes bytes = FileBytes.of(file).mostlyWithin((long) chunk * CHUNK_BYTES, end);
            try {
                isIntact = indexedPosition >= 0 && indexedPosition <= chunk * CHUNK_BYTES
                        && scan(BatchScanner.ofHeaders(bytes, size, window).seek(indexedPosition));
            } catch (IOException e) {
                isIntact = false;
            }
        }

        private boolean scan(BatchScanner scanner) throws IOException {
            for (; scanner.peek() == Found.BATCH; scanner.advance()) {
                int position = scanner.position();
                if (position < chunk * CHUNK_BYTES)
                    continue;
                if (order.check(scanner.batch(), position) >= 0)
                    return false;
                if (position >= end)
                    return true;
                if (scanner.loadWhole() != Found.BATCH)
                    return false;
            }
            return scanner.position() == size;
        }

        /** On the segment's thread. */
        void complete() {
            if (isIntact && isOnlyInFile)
                results.set(chunk);
        }
    }
}
