package io.tidemark.sim;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.WritableByteChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Objects;

/** An open file of a {@link SimulatedDisk}. It refers to the same bytes after the file is renamed or deleted. */
public final class SimulatedDiskFile implements DiskFile {
    private final SimulatedDisk disk;
    private final SimulatedFile file;
    private final Path path;
    private final boolean writable;
    private final int incarnation;
    private int appendPosition;
    private boolean closed;

    SimulatedDiskFile(SimulatedDisk disk, SimulatedFile file, Path path, Disk.Mode mode, int incarnation) {
        this.disk = disk;
        this.file = file;
        this.path = path;
        this.writable = mode == Disk.Mode.APPEND;
        this.incarnation = incarnation;
        this.appendPosition = file.size();
    }

    @Override
    public long size() throws IOException {
        synchronized (disk) {
            requireOpen();
            return file.size();
        }
    }

    @Override
    public void append(ByteBuffer buffer) throws IOException {
        append(new ByteBuffer[] {buffer}, 0, 1);
    }

    @Override
    public void append(ByteBuffer[] buffers, int from, int count) throws IOException {
        Objects.checkFromIndexSize(from, count, buffers.length);
        synchronized (disk) {
            requireWritable();
            long bytes = 0;
            for (int i = from; i < from + count; i++)
                bytes += buffers[i].remaining();
            if (bytes > 0)
                append(buffers, from, bytes);
        }
    }

    private void append(ByteBuffer[] buffers, int from, long bytes) throws IOException {
        DiskFaults.Verdict verdict = disk.judge(DiskOperation.WRITE, path);
        long fitting = Math.min(bytes, disk.freeBytes(path));
        switch (verdict) {
            case PASS -> write(buffers, from, fitting);
            case FAIL -> {
                write(buffers, from, disk.partialLength(fitting));
                throw SimulatedDisk.inputOutputError(DiskOperation.WRITE, path);
            }
            case CRASH_PROCESS, CRASH_POWER -> {
                write(buffers, from, disk.partialLength(fitting));
                throw disk.crash(verdict, DiskOperation.WRITE, path);
            }
        }
        if (fitting < bytes)
            throw new FileSystemException(path.toString(), null, "No space left on device");
    }

    @Override
    public void overwrite(ByteBuffer source, long position) throws IOException {
        synchronized (disk) {
            requireWritable();
            DiskFaults.Verdict verdict = disk.judge(DiskOperation.WRITE, path);
            int bytes = source.remaining();
            long growth = Math.max(0, position + bytes - file.size());
            int fitting = (int) Math.max(0, bytes - Math.max(0, growth - disk.freeBytes(path)));
            int written = verdict == DiskFaults.Verdict.PASS ? fitting : (int) disk.partialLength(fitting);
            file.setModifiedMs(disk.nowMs());
            file.write(Math.toIntExact(position), source, written);
            switch (verdict) {
                case PASS -> {
                    if (fitting < bytes)
                        throw new FileSystemException(path.toString(), null, "No space left on device");
                }
                case FAIL -> throw SimulatedDisk.inputOutputError(DiskOperation.WRITE, path);
                case CRASH_PROCESS, CRASH_POWER -> throw disk.crash(verdict, DiskOperation.WRITE, path);
            }
        }
    }

    private void write(ByteBuffer[] buffers, int from, long bytes) throws IOException {
        long left = bytes;
        file.setModifiedMs(disk.nowMs());
        for (int i = from; left > 0; i++) {
            int count = (int) Math.min(left, buffers[i].remaining());
            file.write(appendPosition, buffers[i], count);
            disk.pageCache().cache(file, appendPosition, count);
            appendPosition += count;
            left -= count;
        }
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        synchronized (disk) {
            ByteBuffer bytes = view(position, target.remaining());
            int read = bytes.remaining();
            target.put(bytes);
            return read;
        }
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        ByteBuffer bytes;
        synchronized (disk) {
            bytes = view(position, count);
        }
        return target.write(bytes);
    }

    private ByteBuffer view(long position, long count) throws IOException {
        requireOpen();
        if (position < 0 || count < 0)
            throw new IllegalArgumentException("position " + position + ", count " + count);
        disk.checkFault(DiskOperation.READ, path);
        ByteBuffer bytes = file.view(position, count);
        disk.pageCache().read(file, path, position, bytes.remaining());
        return bytes;
    }

    @Override
    public long cachedBytes(long position, long length) throws IOException {
        synchronized (disk) {
            requireOpen();
            return disk.pageCache().cachedBytes(file, position, length);
        }
    }

    @Override
    public void evict(long position, long length) throws IOException {
        synchronized (disk) {
            requireOpen();
            file.evict(position, length);
            disk.pageCache().evict(file, position, length);
        }
    }

    @Override
    public void truncate(long size) throws IOException {
        synchronized (disk) {
            requireWritable();
            if (size < 0)
                throw new IllegalArgumentException("size " + size);
            if (size < file.size())
                disk.perform(DiskOperation.TRUNCATE, path, () -> {
                    file.truncate(size);
                    file.setModifiedMs(disk.nowMs());
                }, () -> {});
            appendPosition = file.size();
        }
    }

    @Override
    public void force() throws IOException {
        synchronized (disk) {
            requireOpen();
            disk.perform(DiskOperation.FORCE, path, file::force, file::failForce);
        }
    }

    /** Never fails, even after a crash. */
    @Override
    public void close() {
        synchronized (disk) {
            closed = true;
        }
    }

    private void requireWritable() throws IOException {
        requireOpen();
        if (!writable)
            throw new NonWritableChannelException();
    }

    private void requireOpen() throws IOException {
        if (closed)
            throw new ClosedChannelException();
        disk.requireIncarnation(incarnation);
    }
}
