package io.tidemark.replication.tier;

import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Where the records of a segment are in its object. Readers download whole chunks, which begin and end with a batch, so
 * that all readers of the same records share them.
 *
 * @param chunks the parts of the object, in their order
 * @param aborted the aborted transactions with records in the segment
 */
record SegmentIndex(int format, List<Chunk> chunks, List<AbortedTransaction> aborted) {
    /** A chunk ends with the batch that reaches this size. */
    static final int CHUNK_BYTES = 4 << 20;

    /** The greatest size of its object: a GiB has 256 chunks, and there is room for 600,000 aborted transactions. */
    private static final int MAX_BYTES = 64 << 20;

    /**
     * A part of the segment.
     *
     * @param position the position of its first batch
     * @param size its size in bytes
     * @param endOffset the offset after the last batch up to here that has records
     * @param maxTimestampMs the greatest timestamp of a record in it; -1 if there is none
     */
    record Chunk(int position, int size, long endOffset, long maxTimestampMs) {}

    /** Collects the chunks from the batches of a segment. */
    static final class Builder {
        private final List<Chunk> chunks = new ArrayList<>();
        private int position;
        private int size;
        private long endOffset;
        private long maxTimestampMs = RecordBatch.NO_TIMESTAMP;

        void add(RecordBatch batch) {
            size += batch.sizeInBytes();
            if (!batch.isEmptied()) {
                endOffset = batch.nextOffset();
                maxTimestampMs = Math.max(maxTimestampMs, batch.maxOrBaseTimestamp());
            }
            if (size >= CHUNK_BYTES)
                endChunk();
        }

        private void endChunk() {
            chunks.add(new Chunk(position, size, endOffset, maxTimestampMs));
            position += size;
            size = 0;
            maxTimestampMs = RecordBatch.NO_TIMESTAMP;
        }

        SegmentIndex build(List<AbortedTransaction> aborted) {
            if (size > 0)
                endChunk();
            return new SegmentIndex(JsonObject.FORMAT, chunks, aborted);
        }
    }

    SegmentIndex {
        chunks = List.copyOf(chunks);
        aborted = List.copyOf(aborted);
        long position = 0;
        for (Chunk each : chunks) {
            if (each.position != position || each.size <= 0)
                throw new IllegalArgumentException(each + " does not begin at " + position);
            position += each.size;
        }
    }

    /** Downloads the index of a segment. Blocks. */
    static SegmentIndex read(ObjectStore store, String folder, RemoteSegment segment) throws IOException {
        String name = folder + segment.name() + ObjectNames.INDEX;
        SegmentIndex index = JsonObject.read(store, name, MAX_BYTES, SegmentIndex.class);
        if (index.chunks.stream().mapToLong(Chunk::size).sum() != segment.size())
            throw new DamagedObjectException(
                    "the object " + name + " does not describe " + segment.size() + " bytes");
        return index;
    }

    ByteBuffer encode() throws IOException {
        ByteBuffer bytes = JsonObject.encode(this);
        if (bytes.remaining() > MAX_BYTES)
            throw new IOException("a segment has " + aborted.size()
                    + " aborted transactions, more than its index can list");
        return bytes;
    }

    /** The greatest timestamp of a record in the segment, or {@code orElse} if none has one. */
    long maxTimestampMs(long orElse) {
        return chunks.stream().mapToLong(Chunk::maxTimestampMs).filter(each -> each >= 0).max()
                .orElse(orElse);
    }

    /** Returns the number of the first chunk with a record from {@code offset} on; the number of chunks if none has. */
    int chunkWith(long offset) {
        int low = 0;
        int high = chunks.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (chunks.get(middle).endOffset > offset)
                high = middle;
            else
                low = middle + 1;
        }
        return low;
    }
}
