package io.tidemark.broker.latency;

import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/**
 * Measures the reads, writes and fsyncs of a file. {@link #writeBack} waits for megabytes by design, and
 * {@link #transferTo} also depends on its target, so neither is measured.
 */
record MeteredFile(DiskFile file, DirectoryMeters meters) implements DiskFile {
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
        meters.of(MeteredOperation.WRITE).run(() -> file.append(buffers, from, count));
    }

    @Override
    public void append(ByteBuffer buffer) throws IOException {
        meters.of(MeteredOperation.WRITE).run(() -> file.append(buffer));
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        return meters.of(MeteredOperation.READ).call(() -> file.read(target, position));
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        return file.transferTo(position, count, target);
    }

    @Override
    public void overwrite(ByteBuffer source, long position) throws IOException {
        meters.of(MeteredOperation.WRITE).run(() -> file.overwrite(source, position));
    }

    @Override
    public void truncate(long size) throws IOException {
        meters.of(MeteredOperation.FILE).run(() -> file.truncate(size));
    }

    @Override
    public void force() throws IOException {
        meters.of(MeteredOperation.FSYNC).run(() -> file.force());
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
