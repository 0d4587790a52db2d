package io.tidemark.replication.tier;

import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.BatchMemory;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.tier.SegmentIndex.Chunk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Reads a remote segment chunk by chunk; a download that fails can be repeated. Used by one thread at a time; blocks. */
final class SegmentDownload {
    private final ObjectStore store;
    private final String folder;
    private final RemoteSegment segment;
    private final long logStartOffset;
    private final SegmentIndex index;

    /** For each producer, the offsets of the markers of its aborted transactions by their first offsets. */
    private final Map<Long, NavigableMap<Long, Long>> aborted = new HashMap<>();
    private int next;

    SegmentDownload(ObjectStore store, String folder, RemoteSegment segment, long logStartOffset)
            throws IOException {
        this.logStartOffset = logStartOffset;
        this.store = store;
        this.folder = folder;
        this.segment = segment;
        this.index = SegmentIndex.read(store, folder, segment);
        for (AbortedTransaction each : index.aborted())
            aborted.computeIfAbsent(each.producerId(), _ -> new TreeMap<>()).put(each.firstOffset(),
                    each.lastOffset());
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

    /** Returns whether a batch of this segment has records of an aborted transaction. */
    boolean isAborted(RecordBatch batch) {
        NavigableMap<Long, Long> ofProducer = batch.isTransactional() ? aborted.get(batch.producerId())
                : null;
        Map.Entry<Long, Long> last = ofProducer == null ? null : ofProducer.floorEntry(batch.baseOffset());
        return last != null && batch.baseOffset() < last.getValue();
    }
}
