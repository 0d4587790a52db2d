package io.tidemark.replication.flow;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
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

    /** The waiting writes of one connection, and the place of the first one in the turns. */
    private static final class Backlog {
        final ArrayDeque<IncomingWrite> writes = new ArrayDeque<>();
        long finishTag;
        long arrival;
    }

    private static final Comparator<Backlog> IN_TURN = Comparator
            .<Backlog>comparingLong(each -> each.finishTag)
            .thenComparingLong(each -> each.arrival);

    private final NavigableSet<Backlog> turns = new TreeSet<>(IN_TURN);
    private final Map<Object, Backlog> byConnection = new HashMap<>();
    private int size;
    private int withoutReplication;
    private long releasedTag;
    private long arrivals;
    private WaitCause cause = WaitCause.REPLICATION;
    private @Nullable Map<WaitCause, Long> heldMs;
    private long countedMs;
    private long lastHeldMs = Long.MIN_VALUE;
    /** The candidate of a majority vote by bytes, and its lead. The lead is limited, so that the past fades. */
    private String heaviestWriter = "";
    private long leadBytes;

    boolean isEmpty() {
        return size == 0;
    }

    /** Returns whether all writes wait for the replication window when it is full. */
    boolean doAllAwaitReplication() {
        return withoutReplication == 0;
    }

    boolean hasWriteOf(Object connection) {
        return byConnection.containsKey(connection);
    }

    /** Returns the first write of each connection, in the order of their turns. */
    Stream<IncomingWrite> firstWrites() {
        return turns.stream().map(each -> each.writes.getFirst());
    }

    void add(IncomingWrite write, long nowMs) {
        countTime(nowMs);
        noteWriter(write, nowMs);
        count(write, 1);
        Backlog backlog = byConnection.computeIfAbsent(write.connection(), _ -> new Backlog());
        backlog.writes.add(write);
        if (backlog.writes.size() == 1)
            enqueue(backlog, releasedTag);
    }

    private void enqueue(Backlog backlog, long startTag) {
        backlog.finishTag = startTag + Math.clamp(backlog.writes.getFirst().bytes(), 1, MAX_COST_BYTES);
        backlog.arrival = arrivals++;
        turns.add(backlog);
    }

    /** Removes one of the {@link #firstWrites}. */
    void remove(IncomingWrite first, long nowMs) {
        countTime(nowMs);
        Backlog backlog = Objects.requireNonNull(byConnection.get(first.connection()));
        turns.remove(backlog);
        count(backlog.writes.removeFirst(), -1);
        releasedTag = Math.max(releasedTag, backlog.finishTag);
        if (backlog.writes.isEmpty())
            byConnection.remove(first.connection());
        else
            enqueue(backlog, releasedTag);
    }

    List<IncomingWrite> removeAll(Predicate<IncomingWrite> which, long nowMs) {
        countTime(nowMs);
        List<IncomingWrite> removed = new ArrayList<>(0);
        for (Backlog each : turns)
            each.writes.removeIf(write -> which.test(write) && removed.add(write));
        removed.forEach(each -> count(each, -1));
        turns.removeIf(each -> each.writes.isEmpty());
        byConnection.values().removeIf(each -> each.writes.isEmpty());
        return removed;
    }

    private void count(IncomingWrite write, int change) {
        size += change;
        withoutReplication += write.awaitsReplication() ? 0 : change;
    }

    // ---- statistics

    /** Counts the time from now on under this cause. */
    void setCause(WaitCause next, long nowMs) {
        countTime(nowMs);
        cause = next;
    }

    /** Counts the time that a write has waited in its connection, as far as no other write was held back then. */
    void countEarlierWait(IncomingWrite write, long nowMs) {
        countTime(nowMs);
        noteWriter(write, nowMs);
        if (isEmpty())
            cause = WaitCause.IN_DOUBT;
        addTime(nowMs - Math.max(nowMs - write.heldMs(), lastHeldMs), nowMs);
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
        if (!isEmpty())
            addTime(nowMs - countedMs, nowMs);
        countedMs = nowMs;
    }

    private void addTime(long ms, long nowMs) {
        lastHeldMs = nowMs;
        if (ms == 0)
            return;
        if (heldMs == null)
            heldMs = new EnumMap<>(WaitCause.class);
        heldMs.merge(cause, ms, Long::sum);
    }

    BackpressureView view(long unreplicatedBytes, boolean isPaced, boolean hasUnreplicatedAcks, long nowMs) {
        countTime(nowMs);
        boolean isActive = isActive(nowMs);
        return new BackpressureView(unreplicatedBytes, size, heldMs == null ? Map.of() : Map.copyOf(heldMs),
                isActive ? cause : null, isActive ? heaviestWriter : "", isPaced, hasUnreplicatedAcks);
    }
}
