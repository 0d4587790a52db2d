package io.tidemark.broker.net;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.util.concurrent.FastThreadLocal;

/**
 * The allocator of a client's TLS connection, which reuses heap buffers. Netty lets Java's engine encrypt each write into
 * a new heap buffer of at least 16 KiB, and copies that to direct memory at once. A node has no pool of heap buffers, so
 * allocating and collecting them would cost about as much as the encryption. Safe on any thread.
 */
final class TlsAllocator extends AbstractByteBufAllocator {
    /** Holds an encrypted piece. Java's engine requires room for a full TLS record before it writes the last one. */
    private static final int REUSED_BYTES = WaitingResponses.PIECE_BYTES + (18 << 10);

    /** Two for each shard that uses Java's engine: Netty joins small writes in one, and encrypts into the other. */
    private static final FastThreadLocal<ByteBuf[]> REUSED = new FastThreadLocal<>() {
        @Override
        protected ByteBuf[] initialValue() {
            return new ByteBuf[] {Unpooled.buffer(REUSED_BYTES), Unpooled.buffer(REUSED_BYTES)};
        }
    };

    private final ByteBufAllocator delegate;

    TlsAllocator(ByteBufAllocator delegate) {
        super(true);
        this.delegate = delegate;
    }

    /** The thread keeps one reference to each of its buffers, so a buffer without another reference is free. */
    @Override
    protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
        if (initialCapacity <= WaitingResponses.PIECE_BYTES) {
            for (ByteBuf buffer : REUSED.get()) {
                if (buffer.refCnt() == 1 && buffer.maxCapacity() == maxCapacity)
                    return buffer.clear().retain();
            }
        }
        return delegate.heapBuffer(initialCapacity, maxCapacity);
    }

    @Override
    protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
        return delegate.directBuffer(initialCapacity, maxCapacity);
    }

    @Override
    public boolean isDirectBufferPooled() {
        return delegate.isDirectBufferPooled();
    }
}
