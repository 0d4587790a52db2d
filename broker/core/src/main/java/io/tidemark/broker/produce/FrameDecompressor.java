package io.tidemark.broker.produce;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Decompresses all records of a batch at once, from one direct buffer to another, without allocation. It handles the
 * framing that clients usually send, and declines everything else. Not thread-safe.
 *
 * <p>It may only succeed where the stream of kafka-clients returns the same bytes without an error. Otherwise a batch
 * could be stored that consumers cannot read.
 */
interface FrameDecompressor {
    /**
     * Decompresses a batch. One that might not fit is declined by its headers, so that it is not decompressed twice.
     *
     * @param in has passed {@link io.tidemark.replication.record.CompressionHeaderCheck}
     * @param out an empty buffer, whose position is moved behind the records
     * @return false if the batch is declined
     * @throws IOException if the batch is malformed; a {@link RuntimeException} means the same
     */
    boolean decompress(ByteBuffer in, ByteBuffer out) throws IOException;

    /** Frees the native memory. */
    default void close() {}
}
