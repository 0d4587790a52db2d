package io.tidemark.broker.scheduler;

import io.tidemark.broker.scheduler.LogChange.KeyWritten;
import io.tidemark.broker.scheduler.LogChange.TransactionEnded;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The pending schedules of a partition, as the replayed part of its log has them. Like compaction, it keeps for each key
 * the committed record with the highest offset.
 *
 * <p>A record of an open transaction <em>locks</em> its key: until the marker, nobody knows whether the schedule is still
 * the current one. That holds for a producer's cancellation as for the claim of this leader or an earlier one. Owned by the
 * shard.
 */
final class ScheduleIndex {
    /** A {@link PendingSchedule}, with its places in the table and a queue. */
    static final int SCHEDULE_BYTES = 64;
    static final int UNCOMMITTED_BYTES = 256;
    /** A round with no more topics than these gains too little from looking ahead. */
    private static final int FEW_TARGETS = 32;
    private static final int LOOKAHEAD_ROUNDS = 16;
    /** The most schedules beyond its own that a round chooses from. */
    private static final int MAX_LOOKAHEAD = 16_384;

    /** What the log shows about a schedule whose claim it has. */
    enum ClaimOutcome {
        /** Nothing else was written for its key. */
        WON,
        /** It was cancelled, or replaced after the claim. The claim does no harm. */
        OBSOLETE,
        /** The claim follows a newer schedule of its key, or a record that may become one, and would delete it. */
        CONFLICT
    }

    private final ScheduleTable table;
    /** Those that wait for their time. The others are in the next two queues, or in {@link HeldTargets}. */
    private final ScheduleQueue waiting = new ScheduleQueue();
    /** Those that are due, and wait for the end of a transaction. */
    private final ScheduleQueue locked = new ScheduleQueue();
    /** Those that a round has taken. */
    private final ScheduleQueue taken = new ScheduleQueue();
    /**
     * The last record of each open transaction, by key and by producer id. Both have the same records. One that a later
     * committed record has overtaken is in neither.
     */
    private final Map<ScheduleId, Map<Long, KeyWritten>> locks = new HashMap<>();
    private final Map<Long, Map<ScheduleId, KeyWritten>> transactions = new HashMap<>();
    private int uncommitted;

    ScheduleIndex(long salt) {
        table = new ScheduleTable(salt);
    }

    // ---- replaying

    void apply(LogChange change) {
        switch (change) {
            case KeyWritten written when written.producerId() == LogChange.NO_TRANSACTION -> commit(written);
            case KeyWritten written -> lock(written);
            case TransactionEnded(long producerId, boolean isCommitted) -> end(producerId, isCommitted);
        }
    }

    private void lock(KeyWritten written) {
        transactions.computeIfAbsent(written.producerId(), _ -> new HashMap<>()).put(written.id(), written);
        if (locks.computeIfAbsent(written.id(), _ -> HashMap.newHashMap(1)).put(written.producerId(),
                written) == null)
            uncommitted++;
    }

    private void end(long producerId, boolean isCommitted) {
        for (KeyWritten each : List.copyOf(transactions.getOrDefault(producerId, Map.of()).values())) {
            unlock(each);
            PendingSchedule schedule = get(each.id());
            if (isCommitted)
                commit(each);
            else if (schedule != null && locked.contains(schedule))
                release(schedule);
        }
    }

    private void unlock(KeyWritten written) {
        removeFrom(locks, written.id(), written.producerId());
        removeFrom(transactions, written.producerId(), written.id());
        uncommitted--;
    }

    private static <A, B> void removeFrom(Map<A, Map<B, KeyWritten>> maps, A outer, B inner) {
        Map<B, KeyWritten> map = Objects.requireNonNull(maps.get(outer));
        map.remove(inner);
        if (map.isEmpty())
            maps.remove(outer);
    }

    private void commit(KeyWritten written) {
        Map<Long, KeyWritten> open = locks.get(written.id());
        if (open != null)
            open.values().stream().filter(each -> each.offset() < written.offset()).toList()
                    .forEach(this::unlock);
        PendingSchedule replaced = get(written.id());
        if (replaced != null) {
            if (replaced.offset >= written.offset())
                throw new IllegalStateException(written + " is replayed after offset " + replaced.offset);
            remove(replaced);
        }
        if (written.dueMs() != LogChange.NEVER) {
            PendingSchedule schedule = new PendingSchedule(written.id(), written.offset(), written.dueMs(),
                    written.target());
            table.add(schedule);
            waiting.add(schedule);
        }
    }

    /** Removes a pending schedule. */
    void remove(PendingSchedule schedule) {
        table.remove(schedule);
        ScheduleQueue.removeFromItsQueue(schedule);
    }

    // ---- delivering

    ScheduleQueue waiting() {
        return waiting;
    }

    /**
     * Takes due schedules from a queue, the earliest first. Each must be {@linkplain #release released}, or moved to
     * another queue, unless it ends meanwhile.
     *
     * <p>Each partition costs a transaction a batch and a marker, however few records it gets. So from a backlog for many
     * topics, this takes all that is due for the topics that have waited longest, as far as it looks ahead.
     *
     * @param limit how many to look at, beside those that are skipped
     * @param skipped the keys that stay in the queue
     */
    List<PendingSchedule> take(ScheduleQueue from, long nowMs, int limit, Set<ScheduleId> skipped) {
        List<PendingSchedule> due = takeEarliest(from, nowMs, limit, skipped);
        if (due.size() < limit || due.stream().map(each -> each.target).distinct().count() <= FEW_TARGETS)
            return due;
        due.addAll(takeEarliest(from, nowMs, Math.min(MAX_LOOKAHEAD, LOOKAHEAD_ROUNDS * limit), skipped));
        Map<String, List<PendingSchedule>> byTarget = new LinkedHashMap<>();
        for (PendingSchedule each : due)
            byTarget.computeIfAbsent(Objects.requireNonNullElse(each.target, ""), _ -> new ArrayList<>())
                    .add(each);
        List<PendingSchedule> grouped = byTarget.values().stream().flatMap(List::stream).toList();
        grouped.subList(limit, grouped.size()).forEach(from::add);
        return grouped.subList(0, limit).stream().sorted(PendingSchedule.EARLIEST_FIRST).toList();
    }

    private List<PendingSchedule> takeEarliest(ScheduleQueue from, long nowMs, int limit,
            Set<ScheduleId> skipped) {
        List<PendingSchedule> due = new ArrayList<>();
        List<PendingSchedule> left = new ArrayList<>();
        for (int seen = 0; seen - left.size() < limit && from.firstDueMs() <= nowMs; seen++) {
            PendingSchedule next = from.first();
            if (locks.containsKey(next.id())) {
                locked.add(next);
            } else {
                taken.add(next);
                (skipped.contains(next.id()) ? left : due).add(next);
            }
        }
        left.forEach(from::add);
        return due;
    }

    /** Returns whether a schedule is pending, and has not been moved since it was taken. */
    boolean isTaken(PendingSchedule schedule) {
        return taken.contains(schedule);
    }

    /** Returns whether a round is running that has schedules left. */
    boolean hasTaken() {
        return !taken.isEmpty();
    }

    /** Returns whether exactly one open transaction has written a key, and that is this producer's. */
    boolean isLockedOnlyBy(ScheduleId id, long producerId) {
        return locks.getOrDefault(id, Map.of()).keySet().equals(Set.of(producerId));
    }

    /** Lets a pending schedule wait for its next delivery. */
    void release(PendingSchedule schedule) {
        (locks.containsKey(schedule.id()) ? locked : waiting).add(schedule);
    }

    /**
     * Judges a claim that has been replayed.
     *
     * @param producerId that of the claim's transaction
     * @param claimEndOffset the offset after the claim's batch
     */
    ClaimOutcome judge(PendingSchedule claimed, long producerId, long claimEndOffset) {
        Set<Long> holders = locks.getOrDefault(claimed.id(), Map.of()).keySet();
        if (holders.size() > (holders.contains(producerId) ? 1 : 0))
            return ClaimOutcome.CONFLICT;
        if (claimed.isPending())
            return ClaimOutcome.WON;
        PendingSchedule current = get(claimed.id());
        return current == null || current.offset >= claimEndOffset ? ClaimOutcome.OBSOLETE
                : ClaimOutcome.CONFLICT;
    }

    // ---- describing

    @Nullable
    PendingSchedule get(ScheduleId id) {
        return table.get(id);
    }

    /** Returns the targets of a key's pending schedule, and of those that open transactions have written for it. */
    Stream<String> targetsOf(ScheduleId id) {
        return Stream.concat(Stream.ofNullable(get(id)).flatMap(each -> Stream.ofNullable(each.target)),
                locks.getOrDefault(id, Map.of()).values().stream()
                        .flatMap(each -> Stream.ofNullable(each.target())));
    }

    int size() {
        return table.size();
    }

    boolean hasOpenTransactions() {
        return !transactions.isEmpty();
    }

    /** Returns whether an open transaction has the tombstone of a due schedule. Takes time with the locked keys. */
    boolean mayHaveOpenClaims(long nowMs) {
        return locks.values().stream().flatMap(each -> each.values().stream())
                .filter(each -> each.dueMs() == LogChange.NEVER).map(each -> get(each.id()))
                .anyMatch(schedule -> schedule != null && schedule.dueMs <= nowMs);
    }

    /** Returns whether a schedule is due, and waits for the end of a transaction. */
    boolean isLocked(PendingSchedule schedule) {
        return locked.contains(schedule);
    }

    Stream<ScheduleQueue> queues() {
        return Stream.of(waiting, locked, taken);
    }

    long sizeInBytes() {
        return (long) size() * SCHEDULE_BYTES + (long) uncommitted * UNCOMMITTED_BYTES;
    }
}
