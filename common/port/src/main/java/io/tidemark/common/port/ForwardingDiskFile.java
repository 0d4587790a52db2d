package io.tidemark.common.port;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/** A file that adds to another one. It passes on every call that a subclass does not override. */
public abstract class ForwardingDiskFile implements DiskFile {
    protected final DiskFile file;

    protected ForwardingDiskFile(DiskFile file) {
        this.file = file;
    }

    @Override
    public DiskFile source() {
        return file.source();
    }

    @Override
    public long size() throws IOException {
        return file.size();
    }

    @Override
    public void append(ByteBuffer[] buffers, int from, int count) throws IOException {
        file.append(buffers, from, count);
    }

    @Override
    public void append(ByteBuffer buffer) throws IOException {
        file.append(buffer);
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        return file.read(target, position);
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        return file.transferTo(position, count, target);
    }

    @Override
    public void overwrite(ByteBuffer source, long position) throws IOException {
        file.overwrite(source, position);
    }

    @Override
    public void truncate(long size) throws IOException {
        file.truncate(size);
    }

    @Override
    public void force() throws IOException {
        file.force();
    }

    @Override
    public void writeBack(long position, long length) throws IOException {
        file.writeBack(position, length);
    }

    @Override
    public long cachedBytes(long position, long length) throws IOException {
        return file.cachedBytes(position, length);
    }

    @Override
    public long bufferedFrom() {
        return file.bufferedFrom();
    }

    @Override
    public void evict(long position, long length) throws IOException {
        file.evict(position, length);
    }

    @Override
    public void disableReadAhead() throws IOException {
        file.disableReadAhead();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
