package io.tidemark.replication.tier;

import io.tidemark.replication.compaction.LogCleaningAbortedException;
import io.tidemark.replication.objectstore.Contents;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.record.SharedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Filters adjacent remote segments into a local file, chunk by chunk, which then replaces them. Used by one thread at a
 * time; blocks.
 */
final class RemoteRewrite implements AutoCloseable {
    /** The free space in bytes that is left on the local disk in any case. */
    private static final long SPARE_BYTES = 64L << 20;

    private final ObjectStore store;
    private final String folder;
    private final List<RemoteSegment> sources;
    private final SharedFile file;
    private final SegmentIndex.Builder index = new SegmentIndex.Builder();
    private @Nullable SegmentDownload download;
    private int sourcesRead;
    private int size;

    RemoteRewrite(ObjectStore store, String folder, List<RemoteSegment> sources, CacheFiles files)
            throws IOException {
        this.store = store;
        this.folder = folder;
        this.sources = sources;
        long free = files.usableBytes();
        if (free < 2 * bytesBefore() + SPARE_BYTES)
            throw new LogCleaningAbortedException("only " + free + " bytes are free on the local disk");
        this.file = new SharedFile(files.create());
    }

    List<RemoteSegment> sources() {
        return sources;
    }

    long bytesBefore() {
        return sources.stream().mapToLong(RemoteSegment::size).sum();
    }

    boolean isComplete() {
        return sourcesRead == sources.size();
    }

    /**
     * Filters the next chunk, and returns its size.
     *
     * @param log what is in the store
     */
    int step(RemoteRecordFilter filter, RemoteLog log) throws IOException {
        SegmentDownload source = download != null ? download
                : new SegmentDownload(store, folder, sources.get(sourcesRead), log.startOffset());
        download = source;
        DownloadedBatches chunk = source.nextWithinHeap();
        append(filter.filter(chunk, source, log.endOffset() - 1));
        if (source.isAtEnd()) {
            download = null;
            sourcesRead++;
        }
        return chunk.bytes().limit();
    }

    private void append(ByteBuffer batches) throws LogCleaningAbortedException {
        if ((long) size + batches.remaining() > Integer.MAX_VALUE)
            throw new LogCleaningAbortedException("a segment would have more than 2^31 - 1 bytes");
        new DownloadedBatches(batches).forEach(index::add);
        size += batches.remaining();
        try {
            file.file().append(batches);
        } catch (IOException e) {
            throw new LogCleaningAbortedException("the local disk fails: " + e.getMessage());
        }
    }

    /** Returns the segment that replaces the sources, once all are filtered. */
    SegmentCopy result() throws IOException {
        SegmentIndex built = index.build(List.of());
        RemoteSegment last = sources.getLast();
        return new SegmentCopy(sources.getFirst().baseOffset(), last.endOffset(),
                Contents.of(file.file(), 0, size), built,
                built.maxTimestampMs(last.maxTimestampMs()),
                sources.stream().mapToLong(RemoteSegment::arrivalMs).max().orElseThrow(),
                RemoteLog.leaderEpochsOf(sources),
                RestartPoint.producersAfter(store, folder, last));
    }

    @Override
    public void close() {
        file.release();
    }
}
