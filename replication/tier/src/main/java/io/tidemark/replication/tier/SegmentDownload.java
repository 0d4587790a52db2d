package io.tidemark.replication.tier;

import io.tidemark.replication.cursor.AbortedRanges;
import io.tidemark.replication.cursor.BatchCursor;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.record.BatchMemory;
import io.tidemark.replication.tier.SegmentIndex.Chunk;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads a remote segment chunk by chunk; a download that fails can be repeated. Used by one thread at a time; blocks. */
final class SegmentDownload {
    private final ObjectStore store;
    private final String folder;
    private final RemoteSegment segment;
    private final long logStartOffset;
    private final SegmentIndex index;
    private final AbortedRanges aborted;
    private int next;

    SegmentDownload(ObjectStore store, String folder, RemoteSegment segment, long logStartOffset)
            throws IOException {
        this.logStartOffset = logStartOffset;
        this.store = store;
        this.folder = folder;
        this.segment = segment;
        this.index = SegmentIndex.read(store, folder, segment);
        aborted = AbortedRanges.ofIndex(index.aborted());
    }

    RemoteSegment segment() {
        return segment;
    }

    /** Skips the chunks without records from an offset on. */
    void skipTo(long offset) {
        next = index.chunkWith(offset);
    }

    boolean isAtEnd() {
        return next == index.chunks().size();
    }

    /** As {@link #next}, but refuses a chunk that exceeds {@link BatchMemory}. */
    DownloadedBatches nextWithinHeap() throws IOException {
        if (!isAtEnd())
            BatchMemory.require(index.chunks().get(next).size());
        return next();
    }

    /** Downloads the next chunk; returns no batches at the end. */
    DownloadedBatches next() throws IOException {
        if (isAtEnd())
            return new DownloadedBatches(ByteBuffer.allocate(0));
        Chunk chunk = index.chunks().get(next);
        DownloadedBatches batches = DownloadedBatches.read(store, folder, new SegmentPart(segment, next),
                index,
                logStartOffset, ByteBuffer.allocate(chunk.size()));
        next++;
        return batches;
    }

    /** Returns a cursor for a chunk of this segment, which knows the segment's aborted transactions. */
    BatchCursor cursor(DownloadedBatches chunk) {
        return BatchCursor.of(chunk.bytes(), aborted);
    }
}
