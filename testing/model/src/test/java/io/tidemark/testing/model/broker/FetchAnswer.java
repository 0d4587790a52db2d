package io.tidemark.testing.model.broker;

import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.LeaderResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The response to a fetch, as a value.
 *
 * @param batches never changed
 */
public record FetchAnswer(Errors error, long highWatermark, long logStartOffset,
        @Nullable EpochEndOffset diverging,
        ByteBuffer batches) {
    static FetchAnswer of(FetchedPartition read) {
        LogRegion region = read.records();
        return new FetchAnswer(read.error(), read.highWatermark(), read.logStartOffset(), read.diverging(),
                region == null ? ByteBuffer.allocate(0) : bytesOf(region));
    }

    /** Reads and releases a region. */
    static ByteBuffer bytesOf(LogRegion region) {
        try {
            ByteBuffer bytes = ByteBuffer.allocate(region.bytes());
            region.read(bytes);
            return bytes.clear();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            region.release();
        }
    }

    public int recordCount() {
        return batches.limit() / StoredValue.BYTES;
    }

    LeaderResponse toResponse() {
        return new LeaderResponse(error, highWatermark, logStartOffset, diverging,
                ByteBuffer.allocate(batches.limit()).put(batches.duplicate()).flip());
    }
}
