package io.tidemark.replication.tier;

import io.tidemark.replication.compaction.KeyOffsets;
import io.tidemark.replication.log.LogConfig.RecordRules;
import java.nio.ByteBuffer;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecords.RecordFilter;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Determines the records that compaction retains in the store. Unlike on a disk it needs no markers and no batches without
 * records: all transactions there have ended, and the producers' states are in snapshots. Used by one thread at a time.
 */
final class RemoteRecordFilter extends RecordFilter {
    private static final BatchRetentionResult WHILE_IT_HAS_RECORDS = new BatchRetentionResult(
            BatchRetention.DELETE_EMPTY, false);
    private static final BatchRetentionResult NEVER = new BatchRetentionResult(BatchRetention.DELETE, false);

    private final KeyOffsets newest;
    private final long expiredBelow;
    private ByteBuffer scratch = ByteBuffer.allocate(0);
    private @Nullable SegmentDownload source;
    private long lastOffset;
    private long firstTombstone = CleanedPart.NO_TOMBSTONE;
    private boolean hasRemoved;

    /** @param expiredBelow the offset below which tombstones are removed */
    RemoteRecordFilter(KeyOffsets newest, long expiredBelow, long nowMs) {
        super(nowMs, 0);
        this.newest = newest;
        this.expiredBelow = expiredBelow;
    }

    /**
     * Returns what is left of the next chunk of a segment.
     *
     * @param keptOffset the last offset in the store, whose record stays: a reader may have to reach it
     */
    ByteBuffer filter(DownloadedBatches chunk, SegmentDownload of, long keptOffset) {
        source = of;
        lastOffset = keptOffset;
        ByteBufferOutputStream left = new ByteBufferOutputStream(chunk.bytes().limit());
        // One batch at a time: the filter of kafka-clients stops after a batch that has grown beyond its buffer.
        chunk.forEach(
                batch -> left.write(filter(chunk.bytes().slice(batch.position(), batch.sizeInBytes()))));
        return left.buffer().flip();
    }

    private ByteBuffer filter(ByteBuffer batch) {
        scratch = MemoryRecords.readableRecords(batch)
                .filterTo(this, scratch.clear(), BufferSupplier.NO_CACHING, RecordRules.MAX_UNPACKED_BYTES)
                .outputBuffer();
        return scratch.flip();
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

    @Override
    protected BatchRetentionResult checkBatchRetention(RecordBatch batch) {
        boolean isAborted = source != null && source.isAborted(batch);
        hasRemoved |= isAborted;
        return isAborted ? NEVER : WHILE_IT_HAS_RECORDS;
    }

    @Override
    protected boolean shouldRetainRecord(RecordBatch batch, Record record) {
        boolean isRetained = record.offset() == lastOffset || (!batch.isControlBatch() && isCurrent(record));
        hasRemoved |= !isRetained;
        return isRetained;
    }

    private boolean isCurrent(Record record) {
        if (!record.hasKey() || record.offset() < newest.offsetOf(record.key()))
            return false;
        if (record.hasValue())
            return true;
        if (record.offset() >= expiredBelow && firstTombstone == CleanedPart.NO_TOMBSTONE)
            firstTombstone = record.offset();
        return record.offset() >= expiredBelow;
    }
}
