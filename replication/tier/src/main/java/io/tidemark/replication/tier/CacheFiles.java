package io.tidemark.replication.tier;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.record.SharedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Creates the local files for what comes from the store. They have no names, so that their space is free as soon as they
 * are closed, also after a crash. Thread-safe; blocks.
 */
public final class CacheFiles {
    /** The size of a reused buffer: a chunk that ends with a batch of the usual greatest size. */
    private static final int BUFFER_BYTES = SegmentIndex.CHUNK_BYTES + (1100 << 10);

    /** Smaller chunks get new memory, which is too little to keep the garbage collector busy. */
    private static final int SMALL_BYTES = 128 << 10;

    private static final int OVERSIZED_ONE_IN = 16;

    /** The buffers that are not in use; there are never more than threads that download. */
    private final Queue<ByteBuffer> buffers = new ConcurrentLinkedQueue<>();
    /** The heap for all chunks that exceed a reused buffer. One that needs more is alone there. */
    private final int maxOversizedBytes;
    private final Semaphore oversized;
    private final Disk disk;
    private final Path directory;
    private final AtomicLong files = new AtomicLong();

    public CacheFiles(Disk disk, Path directory) {
        this(disk, directory, Runtime.getRuntime().maxMemory());
    }

    CacheFiles(Disk disk, Path directory, long heapBytes) {
        this.maxOversizedBytes = Math.clamp(heapBytes / OVERSIZED_ONE_IN, 1, Integer.MAX_VALUE);
        this.oversized = new Semaphore(maxOversizedBytes, true);
        this.disk = disk;
        this.directory = directory;
    }

    /** Returns an empty file, open for appending and reading. */
    DiskFile create() throws IOException {
        Path path = nextPath();
        return withoutName(disk.open(path, Disk.Mode.APPEND), path);
    }

    /** Returns a file with these bytes in the page cache, from where a shard can send them. */
    SharedFile inMemory(ByteBuffer bytes) throws IOException {
        return fill(create(), bytes);
    }

    /** Returns a file with these bytes that takes no room in the page cache. */
    SharedFile onDisk(ByteBuffer bytes) throws IOException {
        Path path = nextPath();
        return fill(withoutName(disk.createUncached(path), path), bytes);
    }

    private Path nextPath() throws IOException {
        Path path = directory.resolve(Long.toString(files.incrementAndGet()));
        disk.delete(path); // a crash may have left it
        return path;
    }

    private DiskFile withoutName(DiskFile file, Path path) throws IOException {
        try {
            disk.delete(path);
            return file;
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    private SharedFile fill(DiskFile file, ByteBuffer bytes) throws IOException {
        SharedFile shared = new SharedFile(file);
        try {
            file.append(bytes.duplicate());
            return shared;
        } catch (IOException e) {
            shared.release();
            throw new IOException("the cache in " + directory + " cannot be written: " + e.getMessage(), e);
        }
    }

    /** Returns memory for a chunk on its way into a file; the collections for new arrays would pause all shards. */
    ByteBuffer borrowBuffer(int bytes) {
        if (bytes > BUFFER_BYTES)
            oversized.acquireUninterruptibly(Math.min(bytes, maxOversizedBytes));
        if (bytes < SMALL_BYTES || bytes > BUFFER_BYTES)
            return ByteBuffer.allocate(bytes);
        ByteBuffer free = buffers.poll();
        return free == null ? ByteBuffer.allocateDirect(BUFFER_BYTES) : free;
    }

    void giveBack(ByteBuffer buffer) {
        if (buffer.isDirect())
            buffers.add(buffer);
        else if (buffer.capacity() > BUFFER_BYTES)
            oversized.release(Math.min(buffer.capacity(), maxOversizedBytes));
    }

    /** The free space for them in bytes. */
    long usableBytes() throws IOException {
        return disk.usableBytes(directory);
    }
}
