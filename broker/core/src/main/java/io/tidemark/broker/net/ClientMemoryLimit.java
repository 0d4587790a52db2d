package io.tidemark.broker.net;

import io.tidemark.common.port.Shard;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory that only clients can free: incomplete frames, long polls, or unread responses. Above the limit,
 * the connections that have made no progress for the longest time are closed, so that idle clients do not take memory
 * from active ones. Safe on any thread.
 */
final class ClientMemoryLimit {
    /** How often, in one grace period, it is checked whether a connection can be closed. */
    private static final int CHECKS_PER_GRACE = 4;

    private final long bound;
    private final long graceNanos;
    private final AtomicLong total = new AtomicLong();

    /** The part of the total that belongs to connections which are being closed. */
    private final AtomicLong leaving = new AtomicLong();
    private final Set<Share> shares = ConcurrentHashMap.newKeySet();

    /** At most one entry for each waiting connection. */
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isCheckScheduled = new AtomicBoolean();

    /**
     * Creates an instance without any memory in use.
     *
     * @param bound in bytes
     * @param graceMs how long a connection may make no progress while the limit is exceeded
     */
    ClientMemoryLimit(long bound, long graceMs) {
        this.bound = bound;
        graceNanos = graceMs * 1_000_000;
    }

    /** The memory of one connection. Updated by its shard, read by all. */
    final class Share {
        private final Runnable close;
        private volatile long bytes;
        private volatile long sinceNanos;

        /** The bytes that are counted as leaving; 0 if the connection is not being closed. */
        private final AtomicLong left = new AtomicLong();

        private Share(Runnable close) {
            this.close = close;
        }

        /** Sets the number of bytes; a change counts as progress. */
        void set(long now, long nowNanos) {
            long before = bytes;
            if (now == before)
                return;
            sinceNanos = nowNanos;
            bytes = now;
            if (before == 0)
                shares.add(this);
            if (now == 0)
                shares.remove(this);
            cancelClose();
            total.addAndGet(now - before);
            if (now < before && !isExceeded())
                wakeAll();
        }

        /** Cancels the request to close the connection: it has made progress, or holds no memory any more. */
        void cancelClose() {
            // Usually there is none, and a write would take the counter's cache line from the other shards.
            if (left.get() != 0)
                leaving.addAndGet(-left.getAndSet(0));
        }

        private boolean requestClose() {
            long now = bytes;
            if (now == 0 || !left.compareAndSet(0, now))
                return false;
            leaving.addAndGet(now);
            return true;
        }

        long bytes() {
            return bytes;
        }
    }

    /**
     * Creates the share of a new connection.
     *
     * @param close is called on any thread when the connection should close; it closes, or reports its progress
     */
    Share share(Runnable close) {
        return new Share(close);
    }

    /** Returns whether the limit is exceeded, without the connections that are being closed. */
    boolean isExceeded() {
        return total.get() - leaving.get() > bound;
    }

    /** Returns whether more than half of the limit is in use. */
    boolean isHalfUsed() {
        return total.get() > bound / 2;
    }

    /** Runs a callback once, as soon as the limit is not exceeded. */
    void whenAvailable(Runnable callback) {
        waiting.add(callback);
        if (!isExceeded())
            wakeAll();
    }

    private void wakeAll() {
        for (Runnable next = waiting.poll(); next != null; next = waiting.poll())
            next.run();
    }

    /**
     * Closes stalled connections until the limit is not exceeded. If none can be closed yet, checks again later on
     * that shard.
     */
    void closeStalled(Shard shard, long nowNanos) {
        while (isExceeded()) {
            Share longest = longestStalled(nowNanos);
            if (longest == null) {
                scheduleCheck(shard, nowNanos);
                return;
            }
            if (longest.requestClose())
                longest.close.run();
        }
        wakeAll();
    }

    private @Nullable Share longestStalled(long nowNanos) {
        Share longest = null;
        for (Share each : shares) {
            if (each.left.get() == 0 && nowNanos - each.sinceNanos >= graceNanos
                    && (longest == null || each.sinceNanos - longest.sinceNanos < 0))
                longest = each;
        }
        return longest;
    }

    private void scheduleCheck(Shard shard, long nowNanos) {
        if (!isCheckScheduled.compareAndSet(false, true))
            return;
        long afterNanos = graceNanos / CHECKS_PER_GRACE + 1_000_000;
        shard.schedule(afterNanos / 1_000_000, () -> {
            isCheckScheduled.set(false);
            closeStalled(shard, nowNanos + afterNanos);
        });
    }

    long total() {
        return total.get();
    }
}
