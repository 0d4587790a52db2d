package io.tidemark.common.system;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;

/** A file of the operating system. The network layer uses its {@link #channel} for sendfile. */
public final class OsDiskFile implements DiskFile {
    /**
     * The most bytes of a heap buffer in one call. The JDK copies them through native memory of their size, which the
     * thread then keeps, and which no limit of the JVM covers.
     */
    private static final int MAX_COPIED_BYTES = 1 << 20;

    private static final int NOT_LOOKED_UP = -2;

    private final FileChannel channel;
    private final PageCache.PageProbe probe = new PageCache.PageProbe();

    /** Looked up on first use, since most files never need it. */
    private volatile int descriptor = NOT_LOOKED_UP;

    /**
     * With {@link Disk.Mode#APPEND} the channel's own position stays at the end of the file: it is set here and after a
     * truncation, and advanced by each write. Setting it before each write would cost one system call each; opening
     * with O_APPEND would cost one lseek each.
     */
    OsDiskFile(FileChannel channel, Disk.Mode mode) throws IOException {
        this.channel = channel;
        if (mode == Disk.Mode.APPEND)
            channel.position(channel.size());
    }

    /** The open channel, for reading only. */
    public FileChannel channel() {
        return channel;
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public void append(ByteBuffer[] buffers, int from, int count) throws IOException {
        int end = from + count;
        int next = from;
        while (next < end) {
            channel.write(buffers, next, end - next);
            while (next < end && !buffers[next].hasRemaining())
                next++;
        }
    }

    @Override
    public void append(ByteBuffer buffer) throws IOException {
        while (buffer.hasRemaining())
            buffer.position(buffer.position() + channel.write(piece(buffer)));
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        int start = target.position();
        while (target.hasRemaining()) {
            int read = channel.read(piece(target), position + target.position() - start);
            if (read < 0)
                break;
            target.position(target.position() + read);
        }
        return target.position() - start;
    }

    /** Returns the part of a buffer for the next call. */
    private static ByteBuffer piece(ByteBuffer buffer) {
        return buffer.isDirect() ? buffer.slice()
                : buffer.slice(buffer.position(), Math.min(buffer.remaining(), MAX_COPIED_BYTES));
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        return channel.transferTo(position, count, target);
    }

    @Override
    public void overwrite(ByteBuffer source, long position) throws IOException {
        long at = position;
        while (source.hasRemaining())
            at += channel.write(source, at);
    }

    @Override
    public void truncate(long size) throws IOException {
        channel.truncate(size);
        channel.position(channel.size());
    }

    @Override
    public void force() throws IOException {
        channel.force(false);
    }

    @Override
    public void writeBack(long position, long length) throws IOException {
        if (hasDescriptor() && length > 0)
            PageCache.writeBack(descriptor, position, length);
    }

    @Override
    public long cachedBytes(long position, long length) throws IOException {
        if (!hasDescriptor())
            return UNKNOWN;
        return length == 0 ? 0 : probe.cachedBytes(descriptor, position, length);
    }

    @Override
    public void evict(long position, long length) throws IOException {
        if (hasDescriptor() && length > 0)
            PageCache.advise(descriptor, position, length, PageCache.FADV_DONTNEED);
    }

    @Override
    public void disableReadAhead() throws IOException {
        if (hasDescriptor())
            PageCache.advise(descriptor, 0, 0, PageCache.FADV_RANDOM);
    }

    private boolean hasDescriptor() throws ClosedChannelException {
        if (!channel.isOpen())
            throw new ClosedChannelException();
        if (descriptor == NOT_LOOKED_UP)
            descriptor = PageCache.descriptorOf(channel);
        return descriptor != PageCache.NO_DESCRIPTOR;
    }

    @Override
    public void close() throws IOException {
        probe.close();
        channel.close();
    }
}
