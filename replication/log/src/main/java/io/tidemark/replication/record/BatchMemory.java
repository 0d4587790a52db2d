package io.tidemark.replication.record;

import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.record.internal.CompressionType;

/** Bounds the parts of a batch that cannot be streamed, since a node halts when its heap is exhausted. */
public final class BatchMemory {
    private static final int HEAP_SHARE = 8;

    /** The largest buffer for a batch, or for a part of it. */
    public static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / HEAP_SHARE;

    private BatchMemory() {}

    /** Throws a {@link RecordBatchTooLargeException} if a buffer would exceed {@link #MAX_BYTES}. */
    public static void require(long bytes) {
        if (bytes > MAX_BYTES)
            throw new RecordBatchTooLargeException(
                    "a batch needs " + bytes + " bytes of memory, and the limit is "
                            + MAX_BYTES + ", an eighth of the heap; give the node a larger heap");
    }

    /** As {@link #require}, for the decompressor of a whole batch. Only snappy has blocks of any size. */
    public static void requireForCodec(RecordBatch batch) {
        if (batch.codec() == CompressionType.SNAPPY.id)
            require(CompressionHeaderCheck.largestSnappyBlock(batch.records()));
    }
}
