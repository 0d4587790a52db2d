package io.tidemark.replication.flow;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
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

    /** What the waiting writes of one connection share. */
    private static final class Backlog {
        int size;
        long lastTag;
        Backlog(long lastTag) {
            this.lastTag = lastTag;
        }
    }

    private record QueuedWrite(IncomingWrite write, Backlog backlog, long finishTag, long arrival) {}

    private static final Comparator<QueuedWrite> IN_TURN = Comparator.comparingLong(QueuedWrite::finishTag)
            .thenComparingLong(QueuedWrite::arrival);

    private final NavigableSet<QueuedWrite> writes = new TreeSet<>(IN_TURN);
    private final Map<Object, Backlog> byConnection = new HashMap<>();
    private long releasedTag;
    private long arrivals;
    private long nextDueMs = IncomingWrite.NO_DEADLINE;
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

    /** Returns a time before which no write is due. */
    long nextDueMs() {
        return writes.isEmpty() ? IncomingWrite.NO_DEADLINE : nextDueMs;
    }

    boolean hasWriteOf(Object connection) {
        return byConnection.containsKey(connection);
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
        noteWriter(write, nowMs);
        Backlog backlog = byConnection.computeIfAbsent(write.connection(), _ -> new Backlog(releasedTag));
        backlog.size++;
        backlog.lastTag += Math.clamp(write.bytes(), 1, MAX_COST_BYTES);
        writes.add(new QueuedWrite(write, backlog, backlog.lastTag, arrivals++));
        nextDueMs = Math.min(nextDueMs, write.deadlineMs());
    }

    /** Counts the time that a write has waited in its connection, as far as no other write was held back then. */
    void countEarlierWait(IncomingWrite write, long nowMs) {
        countTime(nowMs);
        noteWriter(write, nowMs);
        heldMs += nowMs - Math.max(nowMs - write.heldMs(), lastHeldMs);
        lastHeldMs = nowMs;
    }

    IncomingWrite removeFirst(long nowMs) {
        countTime(nowMs);
        QueuedWrite first = writes.removeFirst();
        releasedTag = first.finishTag();
        return dequeued(first);
    }

    List<IncomingWrite> removeAll(Predicate<IncomingWrite> which, long nowMs) {
        countTime(nowMs);
        List<IncomingWrite> removed = new ArrayList<>(0);
        writes.removeIf(each -> which.test(each.write()) && removed.add(dequeued(each)));
        return removed;
    }

    /** Removes the writes whose deadline has passed, unless they are behind another one of their connection. */
    List<IncomingWrite> removeDue(long nowMs) {
        countTime(nowMs);
        List<IncomingWrite> due = new ArrayList<>(0);
        Set<Backlog> waiting = new HashSet<>();
        nextDueMs = IncomingWrite.NO_DEADLINE;
        for (Iterator<QueuedWrite> all = writes.iterator(); all.hasNext();) {
            QueuedWrite each = all.next();
            long dueMs = each.write().deadlineMs();
            if (dueMs <= nowMs && !waiting.contains(each.backlog())) {
                all.remove();
                due.add(dequeued(each));
            } else {
                waiting.add(each.backlog());
                nextDueMs = Math.min(nextDueMs, dueMs);
            }
        }
        return due;
    }

    private IncomingWrite dequeued(QueuedWrite queued) {
        if (--queued.backlog().size == 0)
            byConnection.remove(queued.write().connection());
        return queued.write();
    }

    private boolean isActive(long nowMs) {
        return nowMs < lastHeldMs + ACTIVE_MS;
    }

    private void noteWriter(IncomingWrite write, long nowMs) {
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

    BackpressureView view(long unreplicatedBytes, boolean isPaced, boolean hasOverrun, long nowMs) {
        countTime(nowMs);
        boolean isActive = isActive(nowMs);
        return new BackpressureView(unreplicatedBytes, writes.size(), heldMs, isActive,
                isActive ? heaviestWriter : "", isPaced, hasOverrun);
    }
}
