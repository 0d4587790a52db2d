package io.tidemark.replication.record;

import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.WritableByteChannel;

/**
 * Batches that were built in memory, as a read-only file. A {@link LogRegion} of it takes the same way to a client as one
 * of a segment. Thread-safe.
 */
public final class MemoryFile implements DiskFile {
    private final ByteBuffer bytes;
    private final Runnable onClose;

    /** @param bytes from position 0 to the limit; must not change */
    public MemoryFile(ByteBuffer bytes, Runnable onClose) {
        this.bytes = bytes;
        this.onClose = onClose;
    }

    private ByteBuffer slice(long position, long count) {
        int from = (int) Math.min(position, size());
        return bytes.slice(from, (int) Math.min(count, size() - from));
    }

    @Override
    public long size() {
        return bytes.limit();
    }

    @Override
    public long bufferedFrom() {
        return 0;
    }

    @Override
    public int read(ByteBuffer target, long position) {
        ByteBuffer part = slice(position, target.remaining());
        target.put(part);
        return part.limit();
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        return target.write(slice(position, count));
    }

    @Override
    public void append(ByteBuffer[] buffers, int from, int count) {
        throw new NonWritableChannelException();
    }

    @Override
    public void append(ByteBuffer buffer) {
        throw new NonWritableChannelException();
    }

    @Override
    public void overwrite(ByteBuffer source, long position) {
        throw new NonWritableChannelException();
    }

    @Override
    public void truncate(long size) {
        throw new NonWritableChannelException();
    }

    @Override
    public void force() {}

    @Override
    public void close() {
        onClose.run();
    }
}
