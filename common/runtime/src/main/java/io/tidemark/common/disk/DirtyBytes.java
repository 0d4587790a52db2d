package io.tidemark.common.disk;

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

    private static final long NEVER = Long.MIN_VALUE;

    /**
     * What the system has room for.
     *
     * @param allBytes the limit for all directories together
     * @param deviceBytes the limit for this one
     * @param grantedBytes what this one may have in spite of these limits
     */
    private record Loan(long allBytes, long deviceBytes, long grantedBytes, long expiresMs) {
        long limitBytes(long bytesOfOthers) {
            return Math.max(grantedBytes, Math.min(deviceBytes, allBytes - bytesOfOthers));
        }
    }

    private final long shareBytes;
    /** The room that a falling limit leaves: so much that light writers do not wait, and the disk is not called stalled. */
    private final long reserveBytes;
    private final AtomicLong own = new AtomicLong();
    private final AtomicLong all;
    private final Supplier<DirtyLimits> system;
    private final Executor reader;
    private final Clock clock;
    private final AtomicBoolean isRefreshing = new AtomicBoolean();
    private final AtomicLong writtenSinceRefresh = new AtomicLong();
    /** The bytes that the kernel has written on its own, and for which {@link #remove} has yet to be called. */
    private final AtomicLong removedEarly = new AtomicLong();
    private volatile long removedEarlyAtMs = NEVER;
    private volatile Loan loan = new Loan(0, 0, 0, Long.MIN_VALUE);

    /**
     * @param all the counter that the directories of this process share
     * @param system is only called by {@code reader}, which gets one task at a time
     */
    DirtyBytes(long shareBytes, AtomicLong all, Supplier<DirtyLimits> system, Executor reader, Clock clock) {
        this.shareBytes = shareBytes;
        reserveBytes = shareBytes / 5 * 2;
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

    /** Counts bytes that have been written to the disk. */
    void remove(long bytes) {
        long early = removedEarly.getAndUpdate(left -> Math.max(0, left - bytes));
        release(Math.max(0, bytes - early));
    }

    private void release(long bytes) {
        add(-bytes);
        writtenSinceRefresh.addAndGet(bytes);
    }

    /** Returns how long ago the system last showed that it has written some of these bytes on its own. */
    long msSinceSystemProgress() {
        long atMs = removedEarlyAtMs;
        return atMs == NEVER ? Long.MAX_VALUE : clock.monotonicMs() - atMs;
    }

    /** Returns how many more bytes fit. It counts only the share while at least half of that is free. */
    long roomBytes() {
        long bytes = own.get();
        return (bytes <= shareBytes / 2 ? shareBytes : limitBytes()) - bytes;
    }

    /** Returns how many bytes fit in all, with what the system had left when it was last asked. */
    long limitBytes() {
        Loan known = loan;
        if (clock.monotonicMs() >= known.expiresMs && isRefreshing.compareAndSet(false, true))
            reader.execute(this::refresh);
        return Math.max(shareBytes, known.limitBytes(all.get() - own.get()));
    }

    /**
     * Other processes can take the system's room at any time. Writers would stop for minutes if the limit followed at once, so
     * it leaves them some room, and then falls by half of what the disk writes.
     */
    private void refresh() {
        long allBytes = all.get();
        long ownBytes = own.get();
        DirtyLimits limits = system.get();
        long written = removeEarly(Math.min(ownBytes, own.get()) - limits.unwrittenBytes());
        allBytes -= written;
        ownBytes -= written;
        long allLimit = Math.min(allBytes + limits.machineRoomBytes(), limits.processBytes());
        long limit = Math.min(limits.deviceBytes(), allLimit - (allBytes - ownBytes));
        long lowered = Math.max(limit, loan.grantedBytes - writtenSinceRefresh.getAndSet(0) / 2);
        loan = new Loan(allLimit, limits.deviceBytes(), Math.min(lowered, ownBytes + reserveBytes),
                clock.monotonicMs() + REFRESH_MS);
        isRefreshing.set(false);
    }

    /**
     * The kernel writes whole files in an order of its own. On a slow disk the oldest bytes can wait behind those for a minute,
     * and all writers would stop meanwhile if only they made room.
     *
     * @param bytes by how much the count exceeds that of the system
     * @return how many were removed
     */
    private long removeEarly(long bytes) {
        if (bytes <= 0)
            return 0;
        release(bytes);
        removedEarly.addAndGet(bytes);
        removedEarlyAtMs = clock.monotonicMs();
        return bytes;
    }
}
