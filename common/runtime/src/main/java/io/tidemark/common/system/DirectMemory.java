package io.tidemark.common.system;

import io.netty.buffer.PooledByteBufAllocator;
import io.netty.util.internal.PlatformDependent;

/** The memory outside the heap from which Netty takes the buffers of connections. Safe on any thread. */
public final class DirectMemory {
    private static final String ARENAS = "io.netty.allocator.numDirectArenas";

    /** An arena keeps up to three chunks of 4 MiB, and all together should keep at most half of the memory. */
    private static final long BYTES_PER_ARENA = 24L << 20;

    private static final int RESERVED_ONE_IN = 8;

    private DirectMemory() {}

    /** Returns the limit, which {@code -XX:MaxDirectMemorySize} sets. */
    public static long maxBytes() {
        return PlatformDependent.maxDirectMemory();
    }

    /**
     * Returns whether this many more bytes would leave an eighth of the memory free. Buffers whose size a peer decides
     * must, so that no peer can make another allocation fail, which would halt the node.
     */
    public static boolean hasRoomFor(long bytes) {
        return PlatformDependent.usedDirectMemory() + bytes <= maxBytes() - maxBytes() / RESERVED_ONE_IN;
    }

    /**
     * Gives each shard an arena, whose lock it then shares with no other, unless the operator has set their number.
     * Has no effect after the first use of the pool.
     *
     * @return the number of arenas
     */
    public static int divideAmong(int shards) {
        if (System.getProperty(ARENAS) == null)
            System.setProperty(ARENAS, Integer.toString(Math.clamp(maxBytes() / BYTES_PER_ARENA, 1, shards)));
        return PooledByteBufAllocator.defaultNumDirectArena();
    }

    /** Binds the calling thread to the least used arena. Shards that do so before other threads get different ones. */
    public static void claimArena() {
        PooledByteBufAllocator.DEFAULT.heapBuffer(0).release();
    }
}
