package io.tidemark.replication.tier;

import io.tidemark.common.digest.Digests;
import io.tidemark.replication.record.BatchMemory;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import io.tidemark.replication.record.SharedFile;
import io.tidemark.replication.record.TimestampedOffset;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A downloaded chunk of a segment. It is in a file on the local disk, and while it is loaded also in one in the page
 * cache, which is the one that a shard reads. Owned by the shard.
 */
final class RemoteChunk {
    /** About so many bytes lie between two known batches: a reader searches through no more. */
    private static final int INDEX_INTERVAL_BYTES = 64 << 10;

    /** The chunk on the disk, which any thread may read that has retained the file. */
    record Copy(SharedFile file, int size, long checksum) {
        /** Returns a file in the page cache with the same bytes, and releases this one. Blocks. */
        SharedFile load(CacheFiles files) throws IOException {
            ByteBuffer memory = files.borrowBuffer(size);
            try {
                ByteBuffer bytes = memory.slice(0, size);
                file.file().read(bytes, 0);
                if (Digests.crc32c(bytes.flip()) != checksum)
                    throw new IOException("its bytes have changed on the disk");
                return files.inMemory(bytes);
            } finally {
                files.giveBack(memory);
                file.release();
            }
        }
    }

    private final Copy copy;
    private final int size;
    private final long endOffset;

    /** The positions of some of its batches by their base offsets. */
    private final NavigableMap<Long, Integer> positions;
    private @Nullable SharedFile loaded;

    private RemoteChunk(Copy copy, long endOffset, NavigableMap<Long, Integer> positions) {
        this.copy = copy;
        this.size = copy.size;
        this.endOffset = endOffset;
        this.positions = positions;
    }

    /** Writes a downloaded chunk to both files. Blocks. */
    static RemoteChunk write(CacheFiles files, DownloadedBatches batches) throws IOException {
        NavigableMap<Long, Integer> positions = new TreeMap<>();
        long[] endOffset = {0};
        batches.forEach(batch -> {
            if (positions.isEmpty()
                    || batch.position() - positions.lastEntry().getValue() >= INDEX_INTERVAL_BYTES)
                positions.put(batch.baseOffset(), batch.position());
            if (!batch.isEmptied())
                endOffset[0] = batch.nextOffset();
        });
        ByteBuffer bytes = batches.bytes();
        Copy copy = new Copy(files.onDisk(bytes), bytes.limit(), Digests.crc32c(bytes));
        RemoteChunk chunk = new RemoteChunk(copy, endOffset[0], positions);
        try {
            chunk.load(files.inMemory(bytes));
            return chunk;
        } catch (IOException e) {
            copy.file.release();
            throw e;
        }
    }

    /** Its size in bytes. */
    int size() {
        return size;
    }

    /** The offset after its last record. */
    long endOffset() {
        return endOffset;
    }

    Copy copy() {
        return copy;
    }

    boolean isLoaded() {
        return loaded != null;
    }

    /** Takes the result of {@link Copy#load}. */
    void load(SharedFile inMemory) {
        loaded = inMemory;
    }

    /** Returns the file in the page cache, which the caller releases. */
    SharedFile unload() {
        SharedFile was = file();
        loaded = null;
        return was;
    }

    private SharedFile file() {
        return Objects.requireNonNull(loaded, "the chunk is not loaded");
    }

    /** Returns whether a region that was found here reaches its end. */
    boolean endsWith(LogRegion region) {
        return region.position() + region.bytes() == size;
    }

    /**
     * Finds batches, from the first one on that has records from {@code offset} on: many clients do not advance past
     * one that compaction has emptied.
     *
     * @param scratch memory for headers
     * @return the batches, which the reader releases; or null if the first one is larger than {@code maxBytes}
     */
    @Nullable
    LogRegion find(long offset, int maxBytes, boolean atLeastOneBatch, ByteBuffer scratch)
            throws IOException {
        Map.Entry<Long, Integer> known = positions.floorEntry(offset);
        BatchScanner scanner = BatchScanner.ofHeaders(file().file(), size, scratch)
                .seek(known == null ? 0 : known.getValue());
        for (; scanner.peek() == Found.BATCH; scanner.advance()) {
            if (scanner.batch().lastOffset() >= offset && !scanner.batch().isEmptied())
                return region(scanner, maxBytes, atLeastOneBatch);
        }
        throw new IOException("it has no batch with offset " + offset + " any more");
    }

    private @Nullable LogRegion region(BatchScanner scanner, int maxBytes, boolean atLeastOneBatch) {
        int first = scanner.batch().sizeInBytes();
        if (first > maxBytes && !atLeastOneBatch)
            return null;
        int bytes = Math.min(size - scanner.position(), Math.max(first, maxBytes));
        return new LogRegion(file().retain(), scanner.position(), bytes, endOffset);
    }

    /** Returns the first record from {@code offset} on that has this timestamp or a later one, or null. */
    @Nullable
    TimestampedOffset find(long offset, long timestampMs) throws IOException {
        BatchScanner scanner = BatchScanner.ofHeaders(file().file(), size,
                ByteBuffer.allocate(BatchScanner.WHOLE_WINDOW_BYTES));
        for (; scanner.peek() == Found.BATCH; scanner.advance()) {
            RecordBatch batch = scanner.batch();
            if (batch.isEmptied() || batch.lastOffset() < offset || batch.maxOrBaseTimestamp() < timestampMs)
                continue;
            if (batch.sizeInBytes() > BatchMemory.MAX_BYTES)
                return TimestampedOffset.atStartOf(batch, offset);
            ByteBuffer bytes = ByteBuffer.allocate(batch.sizeInBytes());
            file().file().read(bytes, scanner.position());
            TimestampedOffset found = findIn(new RecordBatch().wrap(bytes.flip(), 0), offset, timestampMs);
            if (found != null)
                return found;
        }
        return null;
    }

    private static @Nullable TimestampedOffset findIn(RecordBatch batch, long offset, long timestampMs) {
        try (RecordInput in = new RecordInput(batch)) {
            while (in.advance(Integer.MAX_VALUE)) {
                if (in.offset() >= offset && in.timestampMs() >= timestampMs)
                    return new TimestampedOffset(in.timestampMs(), in.offset(), batch.leaderEpoch());
            }
            return null;
        } catch (IOException | RuntimeException unreadable) {
            // The download has verified the checksum, so another one would not help.
            return TimestampedOffset.atStartOf(batch, offset);
        }
    }
}
