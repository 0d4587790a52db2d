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

    private static final long NEVER = Long.MAX_VALUE;

    /** @param dueMs when its {@linkplain IncomingWrite#patienceMs patience} ends */
    private record QueuedWrite(long arrival, long finishTag, long dueMs, IncomingWrite write) {}

    private static final Comparator<QueuedWrite> IN_TURN = Comparator.comparingLong(QueuedWrite::finishTag)
            .thenComparingLong(QueuedWrite::arrival);

    private final NavigableSet<QueuedWrite> writes = new TreeSet<>(IN_TURN);

    /** Each waiting connection's last write. */
    private final Map<Object, QueuedWrite> lastWrites = new HashMap<>();
    private long releasedTag;
    private long arrivals;
    /** The number of writes that will become due. */
    private int impatient;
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

    boolean hasImpatientWrites() {
        return impatient > 0;
    }

    boolean hasWriteOf(Object connection) {
        return lastWrites.containsKey(connection);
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
        QueuedWrite last = lastWrites.get(write.connection());
        long tag = (last == null ? releasedTag : last.finishTag())
                + Math.clamp(write.bytes(), 1, MAX_COST_BYTES);
        long sinceMs = last == null ? nowMs : Math.max(nowMs, last.dueMs());
        long patienceMs = write.patienceMs();
        long dueMs = sinceMs == NEVER || patienceMs == IncomingWrite.UNLIMITED_MS ? NEVER
                : sinceMs + patienceMs;
        QueuedWrite queued = new QueuedWrite(arrivals++, tag, dueMs, write);
        lastWrites.put(write.connection(), queued);
        writes.add(queued);
        if (dueMs != NEVER)
            impatient++;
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
        lastWrites.remove(first.write().connection(), first);
        if (first.dueMs() != NEVER)
            impatient--;
        return first.write();
    }

    List<IncomingWrite> removeAll(Predicate<IncomingWrite> which, long nowMs) {
        return remove(each -> which.test(each.write()), nowMs);
    }

    /** Removes the writes whose patience has ended. None of them is behind another write of its connection. */
    List<IncomingWrite> removeDue(long nowMs) {
        return remove(each -> each.dueMs() <= nowMs, nowMs);
    }

    private List<IncomingWrite> remove(Predicate<QueuedWrite> which, long nowMs) {
        countTime(nowMs);
        List<IncomingWrite> removed = new ArrayList<>(0);
        if (writes.removeIf(each -> which.test(each) && removed.add(each.write()))) {
            lastWrites.clear();
            writes.forEach(each -> lastWrites.put(each.write().connection(), each));
            impatient = (int) writes.stream().filter(each -> each.dueMs() != NEVER).count();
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
