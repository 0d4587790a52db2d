package io.tidemark.broker.net.frame;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.tidemark.common.system.DirectMemory;

/** Allocates the direct memory of responses, so that no number of them can exhaust it. Safe on any thread. */
public final class ResponseBuffers {
    /** Responses up to this size are never refused; the reserve of the direct memory is for them. */
    private static final int SMALL_BYTES = 64 << 10;
    /** TLS makes an encrypted copy. */
    private static final long COPIES = 2;

    private ResponseBuffers() {}

    /**
     * Returns a buffer for a response.
     *
     * @throws NoMemoryForFrame if there is no room for it
     */
    public static ByteBuf allocate(int bytes) {
        if (bytes > SMALL_BYTES && !DirectMemory.hasRoomFor(COPIES * bytes))
            throw NoMemoryForFrame.logged(bytes);
        return PooledByteBufAllocator.DEFAULT.ioBuffer(bytes);
    }
}
