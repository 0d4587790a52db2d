package io.tidemark.broker.net.frame;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;

/** Makes Netty read from the socket directly into the buffer of the current frame. */
public final class FrameBufferAllocator extends DefaultMaxMessagesRecvByteBufAllocator {
    private final FrameReceiver receiver;

    public FrameBufferAllocator(FrameReceiver receiver) {
        this.receiver = receiver;
    }

    @Override
    @SuppressWarnings("deprecation") // Handle is deprecated for callers; an implementation has no alternative.
    public Handle newHandle() {
        return new MaxMessageHandle() {
            @Override
            public ByteBuf allocate(ByteBufAllocator unused) {
                return receiver.nextBuffer();
            }

            @Override
            public int guess() {
                return FrameReceiver.FIRST_BUFFER_BYTES;
            }
        };
    }
}
