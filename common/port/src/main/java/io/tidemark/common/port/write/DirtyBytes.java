package io.tidemark.common.port.write;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.DirtyLimits;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Counts the bytes of a log directory that may be only in the page cache, and tells how many more fit. It always has its
 * share. Beyond that it borrows what the system has left, so that a burst fits which would also fit without any limit. Safe on
 * any thread, without a lock.
 */
final class DirtyBytes {
    /** The age at which the system's limits are read again, while they matter. */
    static final long REFRESH_MS = 100;

    /** The most dirty bytes of all directories together, and of this one. */
    private record Ceiling(long allBytes, long ownBytes, long expiresMs) {}

    private final long shareBytes;
    private final AtomicLong own = new AtomicLong();
    private final AtomicLong all;
    private final Supplier<DirtyLimits> system;
    private final Executor reader;
    private final Clock clock;
    private final AtomicBoolean isRefreshing = new AtomicBoolean();
    private volatile Ceiling ceiling = new Ceiling(0, 0, Long.MIN_VALUE);

    /**
     * @param all the counter that the directories of this process share
     * @param system is only called by {@code reader}, which gets one task at a time
     */
    DirtyBytes(long shareBytes, AtomicLong all, Supplier<DirtyLimits> system, Executor reader, Clock clock) {
        this.shareBytes = shareBytes;
        this.all = all;
        this.system = system;
        this.reader = reader;
        this.clock = clock;
    }

    long shareBytes() {
        return shareBytes;
    }

    long get() {
        return own.get();
    }

    void add(long bytes) {
        own.addAndGet(bytes);
        all.addAndGet(bytes);
    }

    /** Returns how many more bytes fit. It counts only the share while at least half of that is free. */
    long roomBytes() {
        long bytes = own.get();
        if (bytes <= shareBytes / 2)
            return shareBytes - bytes;
        Ceiling known = ceiling;
        if (clock.monotonicMs() >= known.expiresMs && isRefreshing.compareAndSet(false, true))
            reader.execute(this::refresh);
        return Math.max(shareBytes - bytes, Math.min(known.ownBytes - bytes, known.allBytes - all.get()));
    }

    private void refresh() {
        long allBytes = all.get();
        DirtyLimits limits = system.get();
        ceiling = new Ceiling(Math.min(allBytes + limits.machineRoomBytes(), limits.processBytes()),
                limits.deviceBytes(), clock.monotonicMs() + REFRESH_MS);
        isRefreshing.set(false);
    }
}
