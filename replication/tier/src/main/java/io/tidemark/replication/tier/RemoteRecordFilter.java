package io.tidemark.replication.tier;

import io.tidemark.replication.compaction.BatchFilter;
import io.tidemark.replication.compaction.KeyOffsets;
import io.tidemark.replication.cursor.BatchCursor;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;

/**
 * Determines the records that compaction retains in the store. Unlike on a disk it needs no markers and no batches without
 * records: all transactions there have ended, and the producers' states are in snapshots. Used by one thread at a time.
 */
final class RemoteRecordFilter {
    private final BatchFilter records;
    private final long expiredBelow;
    private long firstTombstone = CleanedPart.NO_TOMBSTONE;
    private boolean hasRemoved;

    /** @param expiredBelow the offset below which tombstones are removed */
    RemoteRecordFilter(KeyOffsets newest, long expiredBelow, long nowMs) {
        this.records = new BatchFilter(newest, nowMs);
        this.expiredBelow = expiredBelow;
    }

    /**
     * Returns what is left of the next chunk of a segment.
     *
     * @param keptOffset the last offset in the store, whose record stays: a reader may have to reach it
     */
    ByteBuffer filter(DownloadedBatches chunk, SegmentDownload of, long keptOffset) {
        ByteBufferOutputStream left = new ByteBufferOutputStream(chunk.bytes().limit());
        for (BatchCursor batches = of.cursor(chunk); batches.next();) {
            if (batches.isAborted())
                hasRemoved = true;
            else
                left.write(filter(batches.batch(), keptOffset));
        }
        return left.buffer().flip();
    }

    private ByteBuffer filter(RecordBatch batch, long keptOffset) {
        return records.filter(batch, false, (offset, isNewest, hasValue) -> {
            boolean isRetained = offset == keptOffset
                    || (!batch.isControl() && isNewest && (hasValue || retainsTombstone(offset)));
            hasRemoved |= !isRetained;
            return isRetained;
        });
    }

    /** The offset of the first tombstone that was retained, or {@link CleanedPart#NO_TOMBSTONE}. */
    long firstTombstone() {
        return firstTombstone;
    }

    /** Returns whether anything was removed since the last call. */
    boolean takeHasRemoved() {
        boolean taken = hasRemoved;
        hasRemoved = false;
        return taken;
    }

    private boolean retainsTombstone(long offset) {
        if (offset >= expiredBelow && firstTombstone == CleanedPart.NO_TOMBSTONE)
            firstTombstone = offset;
        return offset >= expiredBelow;
    }
}
