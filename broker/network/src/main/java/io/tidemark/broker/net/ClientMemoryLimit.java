package io.tidemark.broker.net;

import io.tidemark.common.port.Shard;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Limits the memory that only clients can free: long polls, or unread responses. Above the limit, connections that make
 * no progress are closed, so that idle clients do not take memory from active ones: those of the users who have most,
 * and of these the ones that have waited longest. Safe on any thread.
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
        private final Supplier<String> user;
        private volatile long bytes;
        private volatile long sinceNanos;

        /** The bytes that are counted as leaving; 0 if the connection is not being closed. */
        private final AtomicLong left = new AtomicLong();

        private Share(Supplier<String> user, Runnable close) {
            this.user = user;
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
     * @param user returns the user of the connection, on any thread
     * @param close is called on any thread when the connection should close; it closes, or reports its progress
     */
    Share share(Supplier<String> user, Runnable close) {
        return new Share(user, close);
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
        if (isExceeded()) {
            Iterator<Share> stalled = stalledInOrder(nowNanos).iterator();
            while (stalled.hasNext() && isExceeded()) {
                Share next = stalled.next();
                if (next.requestClose())
                    next.close.run();
            }
        }
        if (isExceeded())
            scheduleCheck(shard, nowNanos);
        else
            wakeAll();
    }

    /** Returns the stalled connections, the longest first. A user is spared while it has less than half of an equal part. */
    private List<Share> stalledInOrder(long nowNanos) {
        record StalledShare(Share share, long forNanos) {}
        List<StalledShare> stalled = new ArrayList<>();
        for (Share each : shares) {
            long forNanos = nowNanos - each.sinceNanos;
            if (each.left.get() == 0 && forNanos >= graceNanos)
                stalled.add(new StalledShare(each, forNanos));
        }
        if (stalled.isEmpty())
            return List.of();
        Map<String, Long> byUser = new HashMap<>();
        shares.forEach(each -> byUser.merge(each.user.get(), each.bytes, Long::sum));
        long sparedBytes = bound / 2 / Math.max(1, byUser.size());
        return stalled.stream().sorted(Comparator.comparingLong(StalledShare::forNanos).reversed())
                .map(StalledShare::share)
                .filter(each -> byUser.getOrDefault(each.user.get(), 0L) >= sparedBytes).toList();
    }

    /** Returns the bytes of all connections of a user. It visits every connection that has any. */
    long bytesOf(String user) {
        return shares.stream().filter(each -> each.user.get().equals(user)).mapToLong(Share::bytes).sum();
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
