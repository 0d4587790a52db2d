package io.tidemark.common.wire;

import io.netty.buffer.ByteBuf;
import java.util.List;

/**
 * A frame to be sent: its parts, in order, with the length prefix in the first. It owns them until a writer takes them
 * over. Owned by one thread.
 */
public sealed interface OutgoingFrame {
    List<SendPart> parts();

    /** The size of all parts, the length prefix included, in bytes. */
    long sizeInBytes();

    /** Releases every part of a frame that will not be sent. */
    void release();

    /** A frame without records, which is one buffer. */
    record Whole(ByteBuf buffer) implements OutgoingFrame {
        @Override
        public List<SendPart> parts() {
            return List.of(new SendPart.Bytes(buffer));
        }

        @Override
        public long sizeInBytes() {
            return buffer.readableBytes();
        }

        @Override
        public void release() {
            buffer.release();
        }
    }

    /** A frame whose records are parts of their own. */
    record WithRecords(List<SendPart> parts) implements OutgoingFrame {
        @Override
        public long sizeInBytes() {
            return sizeOf(parts);
        }

        static long sizeOf(List<SendPart> parts) {
            long size = 0;
            for (int i = 0; i < parts.size(); i++) {
                size += parts.get(i).sizeInBytes();
            }
            return size;
        }

        @Override
        public void release() {
            parts.forEach(SendPart::release);
        }
    }
}
