package io.tidemark.replication.journal;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.tidemark.common.port.Clock;
import io.tidemark.common.system.DirectMemory;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The memory of all tails of a directory. A chunk is <i>pinned</i> until its bytes are written, and then <i>cached</i> for
 * followers and live consumers until its memory is needed. Readers pin nothing: they go to the file once a chunk is gone.
 * Safe on any thread, without a lock.
 */
final class TailMemory {
    /** By then, live readers have passed a chunk, and an idle node gives the memory back. */
    private static final long CACHED_MS = 5_000;

    private record CachedChunk(Chunk chunk, long expiresMs) {}

    private final TailLimits limits;
    private final Clock clock;
    private final AtomicLong pinnedBytes = new AtomicLong();
    private final AtomicLong cachedBytes = new AtomicLong();
    private final Queue<CachedChunk> cache = new ConcurrentLinkedQueue<>();
    /** Under load each chunk replaces the oldest. Through Netty's pool, that would leave gaps for requests to search. */
    private final AtomicReference<@Nullable ByteBuf> spare = new AtomicReference<>();

    TailMemory(TailLimits limits, Clock clock) {
        this.limits = limits;
        this.clock = clock;
    }

    long pinnedBytes() {
        return pinnedBytes.get();
    }

    /**
     * Returns pinned memory. Writes that were admitted before the budget ran out cannot be refused any more. They take
     * heap, since a lack of direct memory would halt the node.
     */
    ByteBuf allocate(int capacity) {
        long pinned = pinnedBytes.addAndGet(Chunk.costOf(capacity));
        while (pinned + cachedBytes.get() > limits.memoryBytes() && !cache.isEmpty())
            evictOldest();
        ByteBuf reused = capacity == Chunk.MAX_BYTES ? spare.getAndSet(null) : null;
        if (reused != null)
            return reused;
        return limits.isPooled() && pinned <= limits.memoryBytes() && DirectMemory.hasRoomFor(capacity)
                ? ByteBufAllocator.DEFAULT.directBuffer(capacity, capacity)
                : Unpooled.buffer(capacity, capacity);
    }

    /** Called when no thread uses the memory of an evicted chunk any more. */
    void free(ByteBuf memory) {
        if (memory.capacity() != Chunk.MAX_BYTES || !memory.isDirect() || !spare.compareAndSet(null, memory))
            memory.release();
    }

    void releaseSpare() {
        ByteBuf unused = spare.getAndSet(null);
        if (unused != null)
            unused.release();
    }

    /** Returns a buffer outside the budget that direct I/O can write without a copy. */
    ByteBuffer allocateBlocks(int bytes) {
        return limits.isPooled()
                ? ByteBuffer.allocateDirect(bytes + TailLimits.BLOCK_BYTES)
                        .alignedSlice(TailLimits.BLOCK_BYTES).slice(0, bytes)
                : ByteBuffer.allocate(bytes);
    }

    /** Called when a pinned chunk is closed and written. */
    void unpin(Chunk chunk) {
        cachedBytes.addAndGet(chunk.costBytes());
        pinnedBytes.addAndGet(-chunk.costBytes());
        cache.add(new CachedChunk(chunk, clock.monotonicMs() + CACHED_MS));
    }

    /** Evicts a chunk that is not pinned. */
    void evict(Chunk chunk) {
        if (chunk.evict())
            cachedBytes.addAndGet(-chunk.costBytes());
    }

    /** Returns whether any chunk is left in the cache. */
    boolean evictExpired() {
        long nowMs = clock.monotonicMs();
        for (CachedChunk next = cache.peek(); next != null && next.expiresMs <= nowMs; next = cache.peek())
            evictOldest();
        releaseSpare();
        return !cache.isEmpty();
    }

    private void evictOldest() {
        CachedChunk oldest = cache.poll();
        if (oldest != null)
            evict(oldest.chunk);
    }
}
