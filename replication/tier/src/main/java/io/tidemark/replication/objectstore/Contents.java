package io.tidemark.replication.objectstore;

import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.objectstore.ObjectStore.Content;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;

/** The contents of objects: bytes in memory, or a part of a file. */
public final class Contents {
    private record InMemory(ByteBuffer bytes) implements Content {
        @Override
        public long size() {
            return bytes.remaining();
        }

        @Override
        public void read(ByteBuffer target, long position) {
            int count = (int) Math.min(target.remaining(), size() - position);
            target.put(bytes.slice(bytes.position() + (int) position, count));
        }
    }

    private record InFile(DiskFile file, long start, long size) implements Content {
        @Override
        public void read(ByteBuffer target, long position) throws IOException {
            int count = (int) Math.min(target.remaining(), size - position);
            if (file.read(target.slice(target.position(), count), start + position) < count)
                throw new EOFException("the segment was truncated");
            target.position(target.position() + count);
        }
    }

    private Contents() {}

    /** Returns the remaining bytes of a buffer, which must not change. */
    public static Content of(ByteBuffer bytes) {
        return new InMemory(bytes);
    }

    /** Returns {@code size} bytes of a file from {@code start} on. */
    public static Content of(DiskFile file, long start, long size) {
        return new InFile(file, start, size);
    }
}
