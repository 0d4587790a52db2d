package io.tidemark.common.wire;

import java.util.List;

/**
 * A frame to be sent: its parts, in order, with the length prefix in the first. It owns them until a writer takes them
 * over. Owned by one thread.
 */
public record OutgoingFrame(List<SendPart> parts) {
    /** The size of all parts, the length prefix included, in bytes. */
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

    /** Releases every part of a frame that will not be sent. */
    public void release() {
        for (int i = 0; i < parts.size(); i++) {
            parts.get(i).release();
        }
    }
}
