package io.tidemark.replication.tier;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.JsonObject;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Where the records of a segment are in its object. Readers download whole chunks, which begin and end with a batch, so
 * that all readers of the same records share them.
 *
 * @param chunks the parts of the object, in their order
 * @param aborted the aborted transactions with records in the segment
 * @param checksums for each chunk the CRC32C of its batches' headers. A header has the checksum of its batch, which does
 *     not cover base offset, length and leader epoch. Empty in an index of an earlier release
 */
record SegmentIndex(int format, List<Chunk> chunks, List<AbortedTransaction> aborted, List<Long> checksums) {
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

    /** An index as it is parsed. Unlike the components of a record, its fields may be absent. */
    private static final class Parsed {
        @JsonProperty
        @Nullable
        List<Chunk> chunks;

        @JsonProperty
        @Nullable
        List<AbortedTransaction> aborted;

        @JsonProperty
        @Nullable
        List<Long> checksums;
    }

    /** Collects the chunks from the batches of a segment. */
    static final class Builder {
        private final List<Chunk> chunks = new ArrayList<>();
        private final List<Long> checksums = new ArrayList<>();
        private final CRC32C checksum = new CRC32C();
        private int position;
        private int size;
        private long endOffset;
        private long maxTimestampMs = RecordBatch.NO_TIMESTAMP;

        void add(RecordBatch batch) {
            size += batch.sizeInBytes();
            addHeader(checksum, batch);
            if (!batch.isEmptied()) {
                endOffset = batch.nextOffset();
                maxTimestampMs = Math.max(maxTimestampMs, batch.maxOrBaseTimestamp());
            }
            if (size >= CHUNK_BYTES)
                endChunk();
        }

        private void endChunk() {
            chunks.add(new Chunk(position, size, endOffset, maxTimestampMs));
            checksums.add(checksum.getValue());
            checksum.reset();
            position += size;
            size = 0;
            maxTimestampMs = RecordBatch.NO_TIMESTAMP;
        }

        SegmentIndex build(List<AbortedTransaction> aborted) {
            if (size > 0)
                endChunk();
            return new SegmentIndex(JsonObject.FORMAT, chunks, aborted, checksums);
        }
    }

    SegmentIndex {
        chunks = List.copyOf(chunks);
        aborted = List.copyOf(aborted);
        checksums = List.copyOf(checksums);
        if (!checksums.isEmpty() && checksums.size() != chunks.size())
            throw new IllegalArgumentException(
                    checksums.size() + " checksums for " + chunks.size() + " chunks");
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
        SegmentIndex index = of(name, JsonObject.read(store, name, MAX_BYTES, Parsed.class));
        if (index.chunks.stream().mapToLong(Chunk::size).sum() != segment.size())
            throw new DamagedObjectException(
                    "the object " + name + " does not describe " + segment.size() + " bytes");
        long recordsEnd = index.chunks.isEmpty() ? 0 : index.chunks.getLast().endOffset;
        if (recordsEnd > 0 && recordsEnd <= segment.baseOffset())
            throw new DamagedObjectException("the object " + name + " describes an earlier segment");
        return index;
    }

    private static SegmentIndex of(String name, Parsed parsed) throws DamagedObjectException {
        try {
            return new SegmentIndex(JsonObject.FORMAT,
                    Objects.requireNonNull(parsed.chunks, "it has no chunks"),
                    Objects.requireNonNull(parsed.aborted, "it has no aborted transactions"),
                    Objects.requireNonNullElse(parsed.checksums, List.of()));
        } catch (RuntimeException e) {
            throw JsonObject.damaged(name, e);
        }
    }

    private static void addHeader(CRC32C checksum, RecordBatch batch) {
        checksum.update(batch.buffer().slice(batch.position(), RecordBatch.HEADER_BYTES));
    }

    /** Returns whether batches have the checksum of a chunk; the index must have checksums. */
    boolean matches(int chunk, DownloadedBatches batches) {
        CRC32C checksum = new CRC32C();
        batches.forEach(each -> addHeader(checksum, each));
        return checksum.getValue() == checksums.get(chunk);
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
