package io.tidemark.common.budget;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap that one kind of state may use. Its owners report the estimated size of all that they hold, and ask before a
 * client's request adds to it. State that is already stored, or that a leader has accepted, is counted but never
 * refused, so the use can exceed the limit.
 *
 * <p>Lock-free, and safe on any thread. All shards share it, so owners call it only when state is added or removed.
 */
public final class MemoryBudget {
    private final long limitBytes;
    private final AtomicLong usedBytes = new AtomicLong();
    private final AtomicLong refusals = new AtomicLong();

    public MemoryBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    public static MemoryBudget unlimited() {
        return new MemoryBudget(Long.MAX_VALUE);
    }

    /**
     * Returns whether new state of this size fits, and counts a refusal if not. It reserves nothing, so each shard may
     * exceed the limit by what it has been admitted and has not {@linkplain #add added} yet.
     */
    public boolean admits(long bytes) {
        if (bytes <= limitBytes - usedBytes.get())
            return true;
        refusals.incrementAndGet();
        return false;
    }

    /** Counts state that was added, or with a negative size, removed. */
    public void add(long bytes) {
        if (bytes != 0)
            usedBytes.addAndGet(bytes);
    }

    public long limitBytes() {
        return limitBytes;
    }

    public long usedBytes() {
        return usedBytes.get();
    }

    /** Returns how often new state was refused. */
    public long refusals() {
        return refusals.get();
    }
}
