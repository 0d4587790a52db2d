package io.tidemark.broker.produce;

import org.apache.kafka.common.utils.internals.BufferSupplier;

/**
 * A thread's buffers for decompressing batches. They are reused, since allocating them for each small batch would
 * cost more than decompressing it. Their size is bounded: the codecs use buffers of a few fixed sizes, 4 MiB at most.
 */
final class DecompressionBuffers {
    /** The number of decompressed bytes that are processed at a time. */
    private static final int WINDOW_BYTES = 16 << 10;

    private static final ThreadLocal<DecompressionBuffers> OF_THREAD = ThreadLocal
            .withInitial(DecompressionBuffers::new);

    private final byte[] window = new byte[WINDOW_BYTES];
    private final BufferSupplier buffers = BufferSupplier.create();

    private DecompressionBuffers() {}

    /** Returns the buffers of the current thread. */
    static DecompressionBuffers ofThread() {
        return OF_THREAD.get();
    }

    byte[] window() {
        return window;
    }

    BufferSupplier buffers() {
        return buffers;
    }
}
