package io.tidemark.replication.tier;

import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.SharedFile;
import io.tidemark.replication.record.TimestampedOffset;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.jspecify.annotations.Nullable;

/** A downloaded chunk of a segment, in a file of the cache. Owned by the shard. */
final class RemoteChunk {
    /** About so many bytes lie between two known batches: a reader searches through no more. */
    private static final int INDEX_INTERVAL_BYTES = 64 << 10;

    private final SharedFile file;
    private final int size;
    private final long endOffset;

    /** The positions of some of its batches by their base offsets. */
    private final NavigableMap<Long, Integer> positions;

    private RemoteChunk(SharedFile file, int size, long endOffset, NavigableMap<Long, Integer> positions) {
        this.file = file;
        this.size = size;
        this.endOffset = endOffset;
        this.positions = positions;
    }

    /** Its size in bytes. */
    int size() {
        return size;
    }

    /** The offset after its last record. */
    long endOffset() {
        return endOffset;
    }

    /** Closes the file once the last reader has released it, too. */
    void release() {
        file.release();
    }

    /** Writes a downloaded chunk to the disk. Blocks. */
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
        SharedFile file = new SharedFile(files.create());
        try {
            file.file().append(batches.bytes().duplicate());
            return new RemoteChunk(file, batches.bytes().limit(), endOffset[0], positions);
        } catch (IOException e) {
            file.release();
            throw e;
        }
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
        BatchScanner scanner = BatchScanner.ofHeaders(file.file(), size, scratch)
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
        return new LogRegion(file.retain(), scanner.position(), bytes, endOffset);
    }

    /** Returns the first record from {@code offset} on that has this timestamp or a later one, or null. */
    @Nullable
    TimestampedOffset find(long offset, long timestampMs) throws IOException {
        BatchScanner scanner = BatchScanner.ofHeaders(file.file(), size,
                ByteBuffer.allocate(BatchScanner.WHOLE_WINDOW_BYTES));
        for (; scanner.peek() == Found.BATCH; scanner.advance()) {
            if (scanner.batch().lastOffset() < offset || scanner.batch().maxOrBaseTimestamp() < timestampMs)
                continue;
            ByteBuffer batch = ByteBuffer.allocate(scanner.batch().sizeInBytes());
            file.file().read(batch, scanner.position());
            for (Record each : MemoryRecords.readableRecords(batch.flip()).records()) {
                if (each.offset() >= offset && each.timestamp() >= timestampMs)
                    return new TimestampedOffset(each.timestamp(), each.offset(),
                            scanner.batch().leaderEpoch());
            }
        }
        return null;
    }
}
