package io.tidemark.common.disk;

import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.ForwardingDiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** A segment's file, which reports to its {@link PacedDirectory} how it grows. */
final class PacedFile extends ForwardingDiskFile {
    /** Only whole blocks count: an append to a page that is being written back may have to wait for the disk. */
    static final int BLOCK_BYTES = 64 << 10;

    private final Path path;
    private final PacedDirectory directory;
    private PacedDirectory.DirtyTail tail;
    private long countedUntil;
    private long uncountedBytes;

    PacedFile(DiskFile file, Path path, PacedDirectory directory) throws IOException {
        super(file);
        this.path = path;
        this.directory = directory;
        tail = beginTail(file.size());
    }

    private PacedDirectory.DirtyTail beginTail(long position) {
        uncountedBytes = position % BLOCK_BYTES;
        countedUntil = position - uncountedBytes;
        return new PacedDirectory.DirtyTail(path, countedUntil);
    }

    @Override
    public void append(ByteBuffer[] buffers, int from, int count) throws IOException {
        for (int i = from; i < from + count; i++)
            uncountedBytes += buffers[i].remaining();
        file.append(buffers, from, count);
        countBlocks();
    }

    @Override
    public void append(ByteBuffer buffer) throws IOException {
        uncountedBytes += buffer.remaining();
        file.append(buffer);
        countBlocks();
    }

    /** The bytes in between have bypassed the page cache if a write does not continue the last one. */
    @Override
    public void overwrite(ByteBuffer source, long position) throws IOException {
        if (position != countedUntil + uncountedBytes)
            tail = beginTail(position);
        uncountedBytes += source.remaining();
        file.overwrite(source, position);
        countBlocks();
    }

    private void countBlocks() {
        if (uncountedBytes < BLOCK_BYTES)
            return;
        directory.appended(tail, uncountedBytes - uncountedBytes % BLOCK_BYTES);
        countedUntil += uncountedBytes - uncountedBytes % BLOCK_BYTES;
        uncountedBytes %= BLOCK_BYTES;
    }

    @Override
    public void truncate(long size) throws IOException {
        file.truncate(size);
        tail = beginTail(file.size());
    }
}
