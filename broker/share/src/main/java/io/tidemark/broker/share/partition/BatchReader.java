package io.tidemark.broker.share.partition;

import io.tidemark.broker.share.partition.SourceLog.ReadResult;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the headers of the first batches of a region, in doubling steps, so that a fetch of few records reads little.
 * The records stay in the file. Used once, on the shard.
 */
final class BatchReader implements AutoCloseable {
    static final int FIRST_READ_BYTES = 4 << 10;
    private static final int MAX_READ_BYTES = 64 << 10;

    private final LogRegion region;
    private final List<AbortedTransaction> aborted;
    private final RecordBatch batch = new RecordBatch();

    /** The part of the region that was read last. */
    private ByteBuffer window = ByteBuffer.allocate(0);
    private int windowStart;

    /** @param region released by {@link #close} */
    BatchReader(LogRegion region, List<AbortedTransaction> aborted) {
        this.region = region;
        this.aborted = aborted;
    }

    /** Returns whole batches, until those that can be delivered have a number of offsets from the first one on. */
    ReadResult read(long firstOffset, long offsets) throws IOException {
        List<ReadBatch> batches = new ArrayList<>();
        int position = 0;
        for (long missing = offsets; missing > 0 && readBatchAt(position); position += batch.sizeInBytes()) {
            boolean isDeliverable = !batch.isControl() && !batch.isEmptied() && !isAborted();
            batches.add(new ReadBatch(batch.baseOffset(), batch.lastOffset(), isDeliverable, position,
                    batch.sizeInBytes()));
            if (isDeliverable)
                missing -= batch.lastOffset() + 1 - Math.max(firstOffset, batch.baseOffset());
        }
        return batches.isEmpty() ? new ReadResult.Nothing()
                : new ReadResult.Found(region.retainedSlice(0, position), batches);
    }

    /** Moves {@code batch} to a position; returns false if the region has no whole batch there. */
    private boolean readBatchAt(int position) throws IOException {
        int left = region.bytes() - position;
        if (left < RecordBatch.HEADER_BYTES)
            return false;
        if (position + RecordBatch.HEADER_BYTES > windowStart + window.position())
            moveWindow(position);
        int size = batch.wrap(window, position - windowStart).sizeInBytes();
        if (size < RecordBatch.HEADER_BYTES)
            throw new IOException("a batch has the invalid size " + size);
        return size <= left;
    }

    private void moveWindow(int position) throws IOException {
        if (window.capacity() < MAX_READ_BYTES)
            window = ByteBuffer.allocate(Math.max(FIRST_READ_BYTES, 2 * window.capacity()));
        region.read(window.clear(), position, Math.min(window.capacity(), region.bytes() - position));
        windowStart = position;
    }

    private boolean isAborted() {
        return batch.isTransactional() && aborted.stream()
                .anyMatch(each -> each.producerId() == batch.producerId()
                        && each.firstOffset() <= batch.baseOffset()
                        && batch.baseOffset() <= each.lastOffset());
    }

    @Override
    public void close() {
        region.release();
    }
}
