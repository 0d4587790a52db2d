package io.tidemark.replication.journal;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Adjacent bytes of a file, in memory. The file's owner appends until the chunk is full or another thread seals it. Any
 * thread may read and evict it.
 */
final class Chunk {
    /** What its objects take of the heap, which counts towards the budget too. */
    private static final int OVERHEAD_BYTES = 384;
    static final int MAX_BYTES = 128 << 10;

    private static final int SEALED = Integer.MIN_VALUE;

    private final long position;
    private final ByteBuf memory;
    private final ByteBuffer bytes;
    private final TailMemory owner;
    private final Map<Long, Chunk> index;
    /** The length, and {@link #SEALED}. */
    private final AtomicInteger state = new AtomicInteger();
    /** Netty's own count will not do: it gives a released buffer to its next user, whom a late reader would retain. */
    private final AtomicInteger users = new AtomicInteger(1);
    private final AtomicBoolean isEvicted = new AtomicBoolean();

    /** @param index the chunks of its file, which it leaves when it is evicted */
    Chunk(long position, int capacity, TailMemory owner, Map<Long, Chunk> index) {
        this.position = position;
        this.owner = owner;
        this.memory = owner.allocate(capacity);
        this.bytes = memory.nioBuffer(0, capacity);
        this.index = index;
    }

    static int costOf(int capacity) {
        return capacity + OVERHEAD_BYTES;
    }

    int costBytes() {
        return costOf(bytes.capacity());
    }

    long position() {
        return position;
    }

    int length() {
        return state.get() & ~SEALED;
    }

    long end() {
        return position + length();
    }

    /** Takes as many bytes as fit, and returns their number. */
    int append(ByteBuffer source) {
        if (isClosed() || !tryRetain())
            return 0;
        int length = length();
        int count = Math.min(source.remaining(), bytes.capacity() - length);
        bytes.put(length, source, source.position(), count);
        release();
        if (!state.compareAndSet(length, length + count))
            return 0;
        source.position(source.position() + count);
        return count;
    }

    void seal() {
        state.updateAndGet(length -> length | SEALED);
    }

    /** Whether it no longer grows. */
    boolean isClosed() {
        int now = state.get();
        return now < 0 || now == bytes.capacity();
    }

    /** Copies the bytes of a range that it has from the range's start on; returns their number, 0 once it is evicted. */
    int copy(long from, long to, ByteBuffer target) {
        int count = (int) Math.max(0, Math.min(to, end()) - from);
        if (count == 0 || !tryRetain())
            return 0;
        target.put(target.position(), bytes, (int) (from - position), count)
                .position(target.position() + count);
        release();
        return count;
    }

    /** Returns its part of a range, which is valid while the caller retains it. */
    ByteBuffer slice(long from, long to) {
        long start = Math.max(from, position);
        return bytes.slice((int) (start - position), (int) (Math.min(to, end()) - start));
    }

    boolean tryRetain() {
        return users.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
    }

    void release() {
        if (users.decrementAndGet() == 0)
            owner.free(memory);
    }

    /** Frees its memory once no thread uses it; returns false if it was evicted before. */
    boolean evict() {
        if (!isEvicted.compareAndSet(false, true))
            return false;
        index.remove(position, this);
        release();
        return true;
    }
}
