package io.tidemark.broker.repair;

import io.tidemark.common.port.Clock;
import io.tidemark.replication.repair.DamageListener;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Tracks which replicas of this broker have unrepaired damage below the high watermark. Bounded by the number of
 * replicas. Safe on any thread.
 */
public final class DamagedReplicas implements DamageListener {
    /**
     * How long damage has to last until another replica is to lead, in milliseconds. Most of it is repaired within
     * milliseconds, and a change of the leader would disturb clients more than that.
     */
    public static final long GRACE_MS = 2_000;

    private final Clock clock;
    /** When the damage of a replica was found. */
    private final Map<TopicIdPartition, Long> foundNanos = new ConcurrentHashMap<>();

    /** The replicas that were damaged when the previous process ended, and were not read since. */
    private final Set<TopicIdPartition> unread = ConcurrentHashMap.newKeySet();

    public DamagedReplicas(Clock clock) {
        this.clock = clock;
    }

    @Override
    public void onDamage(TopicIdPartition partition, boolean isDamaged) {
        if (isDamaged)
            foundNanos.putIfAbsent(partition, clock.monotonicNanos());
        else
            foundNanos.remove(partition);
    }

    /**
     * Marks a replica that was damaged when the previous process ended: it counts as damaged until its log was read
     * again.
     */
    void addUnread(TopicIdPartition partition) {
        unread.add(partition);
    }

    /** Called when the log of such a replica was read. Damage that was found again has lasted long enough. */
    void markRead(TopicIdPartition partition) {
        foundNanos.computeIfPresent(partition,
                (_, atNanos) -> atNanos - TimeUnit.MILLISECONDS.toNanos(GRACE_MS));
        unread.remove(partition);
    }

    /** Forgets the replicas that this broker does not have any more. */
    public void retain(Predicate<TopicIdPartition> isHere) {
        if (!foundNanos.isEmpty())
            foundNanos.keySet().removeIf(isHere.negate());
        if (!unread.isEmpty())
            unread.removeIf(isHere.negate());
    }

    /** Returns the replicas that were damaged before and not read since. */
    Set<TopicIdPartition> unread() {
        return Set.copyOf(unread);
    }

    /** Returns the damaged replicas, each with the milliseconds since its damage was found. */
    public Map<TopicIdPartition, Long> sinceMs() {
        Map<TopicIdPartition, Long> since = new HashMap<>();
        foundNanos.forEach((partition, atNanos) -> since.put(partition, sinceMs(atNanos)));
        return since;
    }

    /**
     * Returns the replicas that are not to lead: those whose damage has lasted for {@link #GRACE_MS}, and those that
     * were damaged before and not read since.
     */
    public Set<TopicIdPartition> lasting() {
        if (foundNanos.isEmpty() && unread.isEmpty())
            return Set.of();
        Set<TopicIdPartition> lasting = new HashSet<>(unread);
        foundNanos.forEach((partition, atNanos) -> {
            if (sinceMs(atNanos) >= GRACE_MS)
                lasting.add(partition);
        });
        return Collections.unmodifiableSet(lasting);
    }

    private long sinceMs(long atNanos) {
        return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - atNanos);
    }
}
