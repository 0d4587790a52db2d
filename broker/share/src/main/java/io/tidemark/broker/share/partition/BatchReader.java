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
 * Reads the first batches of a region, in doubling steps, so that a fetch of few records reads little. Used once, on
 * the shard.
 */
final class BatchReader implements AutoCloseable {
    static final int FIRST_READ_BYTES = 4 << 10;

    private final LogRegion region;
    private final List<AbortedTransaction> aborted;
    private final RecordBatch batch = new RecordBatch();

    /** What was read of the region, up to its position. */
    private ByteBuffer bytes = ByteBuffer.allocate(0);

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
                : new ReadResult.Found(bytes.slice(0, position), batches);
    }

    /** Moves {@code batch} to a position; returns false if the region has no whole batch there. */
    private boolean readBatchAt(int position) throws IOException {
        if (!readUpTo((long) position + RecordBatch.HEADER_BYTES)
                || !readUpTo((long) position + batch.wrap(bytes, position).sizeInBytes()))
            return false;
        batch.wrap(bytes, position);
        return true;
    }

    private boolean readUpTo(long end) throws IOException {
        if (end > region.bytes())
            return false;
        if (end > bytes.position()) {
            int size = Math.clamp(Math.max(FIRST_READ_BYTES, 2L * bytes.position()), (int) end,
                    region.bytes());
            bytes = ByteBuffer.allocate(size).put(bytes.flip());
            region.read(bytes, bytes.position(), bytes.remaining());
        }
        return true;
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
