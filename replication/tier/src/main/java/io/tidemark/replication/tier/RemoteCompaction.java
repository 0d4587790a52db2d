package io.tidemark.replication.tier;

import io.tidemark.replication.compaction.KeyOffsets;
import io.tidemark.replication.compaction.LogCleaningAbortedException;
import io.tidemark.replication.cursor.BatchCursor;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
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
    private @Nullable RemoteRecordFilter filter;
    private @Nullable RemoteRewrite rewrite;

    /** The end of the dirty part; earlier than planned if the table is full. */
    private long endOffset;
    private long scannedUpTo;
    private long rewrittenUpTo;
    private boolean hasRemoved;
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
            filter = new RemoteRecordFilter(newest, plan.expiredBelow, plan.nowMs);
        List<RemoteSegment> left = rewrittenUpTo < endOffset ? log.between(rewrittenUpTo, endOffset)
                : List.of();
        if (!left.isEmpty())
            return rewrite(log, rewriteOf(left), filter, unique);
        RemoteLog done = objects
                .save(log.with(log.cleaned().after(endOffset, filter.firstTombstone(), plan.expiredBelow)));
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
        if (rewrite != null && rewrite.sources().getFirst().equals(left.getFirst()))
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
        rewrite = new RemoteRewrite(store, objects.folder(), sources, files);
        return rewrite;
    }

    private RemoteLog rewrite(RemoteLog log, RemoteRewrite current, RemoteRecordFilter records, int unique)
            throws IOException {
        if (!current.isComplete()) {
            processedBytes += current.step(records, log);
            hasRemoved |= records.takeHasRemoved();
            return log;
        }
        RemoteLog after = log;
        if (hasRemoved || current.sources().size() > 1) {
            RemoteSegment compacted = objects.upload(current.result(), unique);
            after = objects.save(log.replacedBy(compacted));
            processedBytes += compacted.size();
            removedBytes += current.bytesBefore() - compacted.size();
        }
        rewrittenUpTo = current.sources().getLast().endOffset();
        endRewrite();
        return after;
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
}
