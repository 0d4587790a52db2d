package io.tidemark.replication.flow;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The writes that a partition holds back, and their statistics. Each connection's writes keep their order, and
 * connections take turns by self-clocked fair queueing. The broker's memory for requests bounds their number. Owned by
 * the shard.
 */
final class HeldWrites {
    /** For how long after the last held write the partition is still reported as holding writers back. */
    static final long ACTIVE_MS = 5_000;

    /** A larger batch counts as this many bytes, so that it does not wait for a megabyte of every other connection. */
    static final int MAX_COST_BYTES = 64 << 10;

    /** A connection is light if another one has this many times its bytes in the queue. */
    private static final int LIGHT_FACTOR = 4;

    private record QueuedWrite(IncomingWrite write, long finishTag, long arrival) {}

    private static final Comparator<QueuedWrite> IN_TURN = Comparator.comparingLong(QueuedWrite::finishTag)
            .thenComparingLong(QueuedWrite::arrival);

    private final NavigableSet<QueuedWrite> writes = new TreeSet<>(IN_TURN);

    /** The finish tag of each waiting connection's last write. */
    private final Map<Object, Long> lastTags = new HashMap<>();
    private long releasedTag;
    private long arrivals;
    private long heldMs;
    private long countedMs;
    private long lastHeldMs = Long.MIN_VALUE;

    /** The candidate of a majority vote by bytes, and its lead. The lead is limited, so that the past fades. */
    private String heaviestWriter = "";
    private long leadBytes;

    boolean isEmpty() {
        return writes.isEmpty();
    }

    @Nullable
    IncomingWrite first() {
        return writes.isEmpty() ? null : writes.first().write();
    }

    boolean hasWriteOf(Object connection) {
        return lastTags.containsKey(connection);
    }

    /** Returns the waiting bytes of each light connection that uses acks=all, in the order of their turns. */
    Map<Object, Long> lightBacklogs() {
        Map<Object, Long> backlogs = new LinkedHashMap<>();
        long largest = 0;
        for (QueuedWrite each : writes)
            largest = Math.max(largest,
                    backlogs.merge(each.write().connection(), (long) each.write().bytes(), Long::sum));
        for (QueuedWrite each : writes) {
            if (!each.write().awaitsReplication())
                backlogs.remove(each.write().connection());
        }
        long lightBytes = largest / LIGHT_FACTOR;
        backlogs.values().removeIf(bytes -> bytes > lightBytes);
        return backlogs;
    }

    void add(IncomingWrite write, long nowMs) {
        countTime(nowMs);
        vote(write, nowMs);
        long tag = lastTags.getOrDefault(write.connection(), releasedTag)
                + Math.clamp(write.bytes(), 1, MAX_COST_BYTES);
        lastTags.put(write.connection(), tag);
        writes.add(new QueuedWrite(write, tag, arrivals++));
    }

    /** Counts the time that a write has waited in its connection, as far as no other write was held back then. */
    void countEarlierWait(IncomingWrite write, long nowMs) {
        countTime(nowMs);
        vote(write, nowMs);
        heldMs += nowMs - Math.max(nowMs - write.heldMs(), lastHeldMs);
        lastHeldMs = nowMs;
    }

    IncomingWrite removeFirst(long nowMs) {
        countTime(nowMs);
        QueuedWrite first = writes.removeFirst();
        releasedTag = first.finishTag();
        lastTags.remove(first.write().connection(), releasedTag);
        return first.write();
    }

    List<IncomingWrite> removeAll(Predicate<IncomingWrite> which, long nowMs) {
        countTime(nowMs);
        List<IncomingWrite> removed = new ArrayList<>(0);
        if (writes.removeIf(each -> which.test(each.write()) && removed.add(each.write()))) {
            lastTags.clear();
            writes.forEach(each -> lastTags.put(each.write().connection(), each.finishTag()));
        }
        return removed;
    }

    private boolean isActive(long nowMs) {
        return nowMs < lastHeldMs + ACTIVE_MS;
    }

    private void vote(IncomingWrite write, long nowMs) {
        if (!isActive(nowMs))
            leadBytes = 0;
        String writer = write.writer();
        leadBytes += writer.equals(heaviestWriter) ? write.bytes() : -write.bytes();
        if (leadBytes < 0)
            heaviestWriter = writer;
        leadBytes = Math.min(Math.abs(leadBytes), ReplicationWindow.MAX_BYTES);
    }

    private void countTime(long nowMs) {
        if (!writes.isEmpty()) {
            heldMs += nowMs - countedMs;
            lastHeldMs = nowMs;
        }
        countedMs = nowMs;
    }

    BackpressureView view(long unreplicatedBytes, boolean isPaced, long nowMs) {
        countTime(nowMs);
        boolean isActive = isActive(nowMs);
        return new BackpressureView(unreplicatedBytes, writes.size(), heldMs, isActive,
                isActive ? heaviestWriter : "", isPaced);
    }
}
