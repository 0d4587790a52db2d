package io.tidemark.replication.tier;

import io.tidemark.replication.compaction.BatchFilter;
import io.tidemark.replication.compaction.KeyOffsets;
import io.tidemark.replication.compaction.LogCleaningAbortedException;
import io.tidemark.replication.cursor.BatchCursor;
import io.tidemark.replication.objectstore.Contents;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.SharedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * One compaction of the remote part of a log: reads the keys of its dirty segments, then replaces the segments from the
 * oldest on by ones without the records that have a newer one. A step moves one chunk or uploads one segment, and is
 * repeated if the store fails; between two steps the log may grow and lose its oldest segments. Used by one thread at a
 * time; blocks.
 */
final class RemoteCompaction implements AutoCloseable {
    /**
     * What is to be done.
     *
     * @param firstOffset the first offset of the dirty part
     * @param endOffset the offset after it
     * @param expiredBelow the offset below which tombstones are removed
     * @param segmentBytes the size up to which neighbours become one segment
     * @param tableBytes the maximal size of the table of keys
     */
    record Plan(long firstOffset, long endOffset, long expiredBelow, long nowMs, int segmentBytes,
            long tableBytes) {}

    private final ObjectStore store;
    private final RemotePartition objects;
    private final CacheFiles files;
    private final Plan plan;
    private @Nullable KeyOffsets newest;
    private @Nullable SegmentDownload scanned;
    private @Nullable BatchFilter filter;
    private @Nullable RemoteRewrite rewrite;

    /** The end of the dirty part; earlier than planned if the table is full. */
    private long endOffset;
    private long scannedUpTo;
    private long rewrittenUpTo;
    /** Whether the current rewrite has removed anything. */
    private boolean hasRemoved;
    /** The offset of the first tombstone that was retained. */
    private long firstTombstone = CleanedPart.NO_TOMBSTONE;
    private boolean isDone;
    private long removedBytes;
    private int processedBytes;

    RemoteCompaction(ObjectStore store, RemotePartition objects, CacheFiles files, Plan plan) {
        this.store = store;
        this.objects = objects;
        this.files = files;
        this.plan = plan;
        this.endOffset = plan.endOffset;
        this.scannedUpTo = plan.firstOffset;
    }

    boolean isDone() {
        return isDone;
    }

    long removedBytes() {
        return removedBytes;
    }

    /** Returns the number of bytes that were downloaded and uploaded since the last call. */
    int takeProcessedBytes() {
        int taken = processedBytes;
        processedBytes = 0;
        return taken;
    }

    /**
     * Takes the next step, and returns what is in the store afterwards.
     *
     * @param unique distinguishes an upload from other attempts
     */
    RemoteLog step(RemoteLog log, int unique) throws IOException {
        if (newest == null)
            newest = new KeyOffsets(plan.tableBytes, endOffset - scannedUpTo);
        List<RemoteSegment> dirty = scannedUpTo < endOffset ? log.between(scannedUpTo, endOffset) : List.of();
        if (!dirty.isEmpty()) {
            scan(dirty.getFirst(), log.startOffset(), newest);
            return log;
        }
        if (filter == null)
            filter = new BatchFilter(newest, plan.nowMs);
        List<RemoteSegment> left = rewrittenUpTo < endOffset ? log.between(rewrittenUpTo, endOffset)
                : List.of();
        if (!left.isEmpty())
            return rewrite(log, rewriteOf(left), filter, unique);
        RemoteLog done = objects
                .save(log.with(log.cleaned().after(endOffset, firstTombstone, plan.expiredBelow)));
        isDone = true;
        return done;
    }

    // ---- reading the keys

    private void scan(RemoteSegment segment, long logStartOffset, KeyOffsets table) throws IOException {
        SegmentDownload download = scanned;
        if (download == null || !download.segment().equals(segment)) {
            download = new SegmentDownload(store, objects.folder(), segment, logStartOffset);
            download.skipTo(scannedUpTo);
            scanned = download;
        }
        DownloadedBatches chunk = download.nextWithinHeap();
        processedBytes += chunk.bytes().limit();
        for (BatchCursor batches = download.cursor(chunk); batches.next();) {
            RecordBatch batch = batches.batch();
            if (batch.nextOffset() <= scannedUpTo || !batches.hasVisibleRecords())
                continue;
            if (!table.putAll(batch)) {
                endBefore(batch, table);
                return;
            }
        }
        if (download.isAtEnd())
            scannedUpTo = segment.endOffset();
    }

    /** Leaves the batches from one on, for whose keys there is no room, to the next compaction. */
    private void endBefore(RecordBatch batch, KeyOffsets table) throws LogCleaningAbortedException {
        if (table.count() == 0)
            throw new LogCleaningAbortedException(
                    "log.cleaner.dedupe.buffer.size is too small for the keys of one batch");
        endOffset = batch.baseOffset();
        scannedUpTo = endOffset;
    }

    // ---- replacing segments

    /** Returns the rewrite that begins with the first of these segments. */
    private RemoteRewrite rewriteOf(List<RemoteSegment> left) throws IOException {
        if (rewrite != null && rewrite.sources.getFirst().equals(left.getFirst()))
            return rewrite;
        endRewrite();
        List<RemoteSegment> sources = new ArrayList<>();
        long bytes = 0;
        for (RemoteSegment each : left) {
            bytes += each.size();
            if (!sources.isEmpty() && bytes > plan.segmentBytes)
                break;
            sources.add(each);
        }
        rewrite = new RemoteRewrite(sources);
        return rewrite;
    }

    private RemoteLog rewrite(RemoteLog log, RemoteRewrite current, BatchFilter records, int unique)
            throws IOException {
        if (!current.isComplete()) {
            processedBytes += current.step(records, log);
            return log;
        }
        RemoteLog after = log;
        if (hasRemoved || current.sources.size() > 1) {
            RemoteSegment compacted = objects.upload(current.result(), unique);
            after = objects.save(log.replacedBy(compacted));
            processedBytes += compacted.size();
            removedBytes += current.bytesBefore() - compacted.size();
        }
        rewrittenUpTo = current.sources.getLast().endOffset();
        endRewrite();
        return after;
    }

    /**
     * Returns what is left of the next chunk of a segment. Unlike a disk, the store needs no markers and no batches
     * without records: all transactions there have ended, and the producers' states are in snapshots.
     *
     * @param keptOffset the last offset in the store, whose record stays: a reader may have to reach it
     */
    private ByteBuffer retained(BatchFilter records, DownloadedBatches chunk, SegmentDownload of,
            long keptOffset) {
        ByteBufferOutputStream left = new ByteBufferOutputStream(chunk.bytes().limit());
        for (BatchCursor batches = of.cursor(chunk); batches.next();) {
            if (batches.isAborted())
                hasRemoved = true;
            else
                left.write(retained(records, batches.batch(), keptOffset));
        }
        return left.buffer().flip();
    }

    private ByteBuffer retained(BatchFilter records, RecordBatch batch, long keptOffset) {
        return records.filter(batch, false, (offset, isNewest, hasValue) -> {
            boolean isRetained = offset == keptOffset
                    || (!batch.isControl() && isNewest && (hasValue || retainsTombstone(offset)));
            hasRemoved |= !isRetained;
            return isRetained;
        });
    }

    private boolean retainsTombstone(long offset) {
        if (offset >= plan.expiredBelow && firstTombstone == CleanedPart.NO_TOMBSTONE)
            firstTombstone = offset;
        return offset >= plan.expiredBelow;
    }

    private void endRewrite() {
        if (rewrite != null)
            rewrite.close();
        rewrite = null;
        hasRemoved = false;
    }

    /** Frees the table and the local file. */
    @Override
    public void close() {
        endRewrite();
        if (newest != null)
            newest.close();
        newest = null;
    }

    /** Filters adjacent remote segments into a local file, chunk by chunk, which then replaces them. */
    private final class RemoteRewrite {
        /** The free space in bytes that is left on the local disk in any case. */
        private static final long SPARE_BYTES = 64L << 20;
        private final List<RemoteSegment> sources;
        private final SharedFile file;
        private final SegmentIndex.Builder index = new SegmentIndex.Builder();
        private @Nullable SegmentDownload download;
        private int sourcesRead;
        private int size;

        RemoteRewrite(List<RemoteSegment> sources) throws IOException {
            this.sources = sources;
            long free = files.usableBytes();
            if (free < 2 * bytesBefore() + SPARE_BYTES)
                throw new LogCleaningAbortedException("only " + free + " bytes are free on the local disk");
            this.file = new SharedFile(files.create());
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
        int step(BatchFilter records, RemoteLog log) throws IOException {
            SegmentDownload source = download != null ? download
                    : new SegmentDownload(store, objects.folder(), sources.get(sourcesRead),
                            log.startOffset());
            download = source;
            DownloadedBatches chunk = source.nextWithinHeap();
            append(retained(records, chunk, source, log.endOffset() - 1));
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
                    RestartPoint.producersAfter(store, objects.folder(), last));
        }

        void close() {
            file.release();
        }
    }
}
