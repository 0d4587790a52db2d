package io.tidemark.replication.repair;

import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The whole batches of a response that begin before the end of a damaged range.
 *
 * @param endOffset the offset up to which there are no other batches, or {@link RepairResponse#MORE}
 */
public record FetchedBatches(ByteBuffer records, long endOffset) {
    /** Copies the batches; returns null if the response has no whole batch. The checksums are not verified. */
    public static @Nullable FetchedBatches copyOf(ByteBuffer records, long rangeEnd) {
        RecordBatch batch = new RecordBatch();
        int from = records.position();
        int end = from;
        long endOffset = RepairResponse.MORE;
        boolean isEmpty = true;
        while (endOffset == RepairResponse.MORE && records.limit() - end >= RecordBatch.HEADER_BYTES) {
            batch.wrap(records, end);
            if (batch.sizeInBytes() < RecordBatch.HEADER_BYTES || batch.sizeInBytes() > records.limit() - end)
                break;
            isEmpty = false;
            if (batch.baseOffset() < rangeEnd)
                end += batch.sizeInBytes();
            if (batch.nextOffset() >= rangeEnd)
                endOffset = Math.max(rangeEnd, batch.baseOffset());
        }
        if (isEmpty)
            return null;
        ByteBuffer copy = ByteBuffer.allocate(end - from).put(records.slice(from, end - from)).flip();
        return new FetchedBatches(copy, endOffset);
    }
}
