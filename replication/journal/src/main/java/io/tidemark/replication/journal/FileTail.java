package io.tidemark.replication.journal;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The end of a file that a shard appends to. Its owner appends and any thread reads, both without a lock. The methods
 * that write run under the mutex of the file's log.
 *
 * <pre>
 *  0                  bufferedFrom                 writtenSize                  size
 *  |-- only in the file --|-- in the file and in memory --|-- only in memory --|
 * </pre>
 */
final class FileTail {
    private static final int MIN_CHUNK_BYTES = 512;
    /** Adds a user, and changes the upper half so that {@link #tryEnd} notices one that has come and gone. */
    private static final long RETAINED = (1L << Integer.SIZE) + 1;
    private static final long ENDED = -1;

    private static final Logger LOG = LoggerFactory.getLogger(FileTail.class);

    private final Disk disk;
    private final Path path;
    private final TailMemory memory;
    private final ConcurrentNavigableMap<Long, Chunk> chunks = new ConcurrentSkipListMap<>();
    /** The lower half counts the open handles and the commits. */
    private final AtomicLong users = new AtomicLong(RETAINED);
    /** Null until a thread that may block has opened it. */
    private final AtomicReference<@Nullable DiskFile> file = new AtomicReference<>();

    private volatile @Nullable Chunk last;
    private volatile long size;
    /** Invariant: the chunks have all bytes from here to the size. */
    private volatile long writtenSize;
    /** The chunks below this position are not pinned. */
    private long unpinnedSize;
    private volatile @Nullable DiskFile direct;
    private boolean isDirectRefused;

    /** Creates the tail of a file of this size, with one user. */
    FileTail(Disk disk, Path path, long size, TailMemory memory) {
        this.disk = disk;
        this.path = path;
        this.memory = memory;
        restartAt(size);
    }

    private void restartAt(long newSize) {
        size = newSize;
        writtenSize = newSize;
        unpinnedSize = newSize;
    }

    Path path() {
        return path;
    }

    long size() {
        return size;
    }

    long unwrittenBytes() {
        return size - writtenSize;
    }

    // ---- appending and reading

    @SuppressWarnings("NonAtomicVolatileUpdate") // Only the owner appends.
    void append(ByteBuffer source) {
        while (source.hasRemaining()) {
            Chunk open = last;
            int count = open == null ? 0 : open.append(source);
            size += count > 0 ? count : appendChunk(source, open == null ? 0 : open.length());
        }
    }

    /** Chunks grow with the traffic, so that thousands of quiet logs take little memory. */
    private int appendChunk(ByteBuffer source, int lastLength) {
        int wanted = Math.clamp(Math.max(source.remaining(), 2L * lastLength), MIN_CHUNK_BYTES,
                Chunk.MAX_BYTES);
        Chunk chunk = new Chunk(size, Integer.highestOneBit(2 * wanted - 1), memory, chunks);
        int count = chunk.append(source);
        chunks.put(chunk.position(), chunk);
        last = chunk;
        return count;
    }

    /** As {@link DiskFile#bufferedFrom}. */
    long bufferedFrom() {
        long end = size;
        Long first = chunks.ceilingKey(0L);
        return first == null ? end : first;
    }

    /** As {@link DiskFile#read}. */
    int read(ByteBuffer target, long position) throws IOException {
        long end = Math.min(size, position + target.remaining());
        long at = position;
        while (at < end) {
            Chunk chunk = chunkAtOrBefore(at);
            int count = chunk == null ? 0 : chunk.copy(at, end, target);
            if (count == 0)
                count = readFile(target, at,
                        Math.min(end, Objects.requireNonNullElse(chunks.higherKey(at), end)));
            if (count == 0)
                break;
            at += count;
        }
        return (int) (at - position);
    }

    private @Nullable Chunk chunkAtOrBefore(long position) {
        Chunk newest = last;
        if (newest != null && newest.position() <= position)
            return newest;
        Map.Entry<Long, Chunk> found = chunks.floorEntry(position);
        return found == null ? null : found.getValue();
    }

    private int readFile(ByteBuffer target, long from, long to) throws IOException {
        ByteBuffer window = target.slice(target.position(), (int) (to - from));
        DiskFile open = file.get();
        if (open != null) {
            open.read(window, from);
        } else {
            try (DiskFile once = disk.open(path, Disk.Mode.READ)) {
                once.read(window, from);
            }
        }
        target.position(target.position() + window.position());
        return window.position();
    }

    /** As {@link DiskFile#cachedBytes}. What is in a file that is not open yet needs a load, which opens it. */
    long cachedBytes(long position, long length) throws IOException {
        long inFile = Math.min(length, bufferedFrom() - position);
        if (inFile <= 0)
            return length;
        DiskFile open = file.get();
        long cached = open == null ? 0 : open.cachedBytes(position, inFile);
        return cached == inFile ? length : cached;
    }

    /** Returns the file, which it opens or creates the first time. May block. */
    DiskFile opened() throws IOException {
        if (file.get() == null) {
            DiskFile fresh = disk.open(path, Disk.Mode.APPEND);
            if (!file.compareAndSet(null, fresh))
                fresh.close();
        }
        return requireOpen();
    }

    DiskFile requireOpen() {
        return Objects.requireNonNull(file.get());
    }

    // ---- writing

    /** Ends the last chunk, so that all memory is unpinned once the present bytes are written. */
    void seal() {
        Chunk open = last;
        if (open != null)
            open.seal();
    }

    /**
     * Writes the bytes below a position, and returns how many were not written before.
     *
     * @param minDirectBytes from this many bytes of whole blocks on, they bypass the page cache
     */
    long write(long to, long minDirectBytes) throws IOException {
        long from = writtenSize;
        long blocksFrom = TailLimits.ceilToBlock(from);
        long blocksTo = TailLimits.floorToBlock(to);
        DiskFile buffered = opened();
        if (blocksTo - blocksFrom >= minDirectBytes) {
            write(buffered, blocksFrom);
            writeDirect(blocksTo);
        }
        write(buffered, to);
        for (Chunk each : chunks.tailMap(unpinnedSize).values()) {
            if (!each.isClosed() || each.end() > writtenSize)
                break;
            unpinnedSize = each.end();
            memory.unpin(each);
        }
        return writtenSize - from;
    }

    /** Leaves the blocks to the page cache if it cannot write them. A full disk then gives up its ballast. */
    private void writeDirect(long to) throws IOException {
        if (direct == null && !isDirectRefused) {
            direct = disk.openDirect(path);
            isDirectRefused = direct == null;
        }
        DiskFile target = direct;
        try {
            if (target != null)
                write(target, to);
        } catch (IOException e) {
            if (!Disk.lackedSpace(e))
                throw e;
        }
    }

    private void write(DiskFile target, long to) throws IOException {
        long from = writtenSize;
        if (from >= to)
            return;
        List<Chunk> retained = new ArrayList<>();
        try {
            List<ByteBuffer> slices = new ArrayList<>();
            for (long at = from; at < to; at = retained.getLast().end()) {
                Chunk chunk = chunkAtOrBefore(at);
                if (chunk == null || !chunk.tryRetain())
                    throw new ClosedChannelException();
                retained.add(chunk);
                slices.add(chunk.slice(at, to));
            }
            target.overwrite(slices, from);
        } finally {
            retained.forEach(Chunk::release);
        }
        writtenSize = to;
    }

    /** Makes readers see the file, after another writer has changed it. */
    void evictWritten() {
        chunks.headMap(unpinnedSize).values().forEach(memory::evict);
    }

    /** Called by the owner, when all bytes are written. */
    void truncate(long newSize) throws IOException {
        evictWritten();
        opened().truncate(newSize);
        last = null;
        restartAt(newSize);
    }

    // ---- users

    /** Adds a user, unless the tail has ended. */
    boolean tryRetain() {
        return users.updateAndGet(now -> now == ENDED ? ENDED : now + RETAINED) != ENDED;
    }

    /** Removes a user; returns whether it was the last. */
    boolean release() {
        return (int) users.decrementAndGet() == 0;
    }

    /** Ends the tail if it has no user and the file has all its bytes. A later user gets a new one. */
    boolean tryEnd() {
        long now = users.get();
        if ((int) now != 0 || file.get() == null || unwrittenBytes() > 0 || !users.compareAndSet(now, ENDED))
            return false;
        for (Chunk each : chunks.tailMap(unpinnedSize).values())
            memory.unpin(each);
        discard();
        return true;
    }

    /** Frees the memory and closes the file, whatever is unwritten. */
    void discard() {
        chunks.values().forEach(memory::evict);
        try (DiskFile _ = file.get(); DiskFile _ = direct) {
            last = null;
        } catch (IOException e) {
            LOG.warn("Failed to close {}: {}", path, e.toString());
        }
    }
}
