package io.tidemark.common.wire;

import io.netty.buffer.ByteBuf;

/** One part of an outgoing frame. Its owner releases it once, after sending it or instead. */
public sealed interface SendPart {
    /** The number of bytes that are sent; 0 only for an empty region. */
    int sizeInBytes();

    void release();

    /** Bytes in memory: the buffer's readable bytes. */
    record Bytes(ByteBuf buffer) implements SendPart {
        @Override
        public int sizeInBytes() {
            return buffer.readableBytes();
        }

        @Override
        public void release() {
            buffer.release();
        }
    }

    /** Records that are not in memory. */
    record Records(RecordsRegion region) implements SendPart {
        @Override
        public int sizeInBytes() {
            return region.sizeInBytes();
        }

        @Override
        public void release() {
            region.release();
        }
    }
}
