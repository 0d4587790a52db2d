package io.tidemark.broker.backup.store;

import io.tidemark.replication.objectstore.Contents;
import io.tidemark.replication.objectstore.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** The content of an object that consists of several buffers, which must not change. */
record JoinedContent(List<ByteBuffer> parts) implements ObjectStore.Content {
    static int sizeOf(List<ByteBuffer> parts) {
        return parts.stream().mapToInt(ByteBuffer::remaining).sum();
    }

    @Override
    public long size() {
        return sizeOf(parts);
    }

    @Override
    public void read(ByteBuffer target, long position) throws IOException {
        long skipped = position;
        for (int i = 0; i < parts.size() && target.hasRemaining(); i++) {
            ByteBuffer part = parts.get(i);
            if (skipped < part.remaining())
                Contents.of(part).read(target, skipped);
            skipped = Math.max(0, skipped - part.remaining());
        }
    }
}
