package io.tidemark.replication.throttle;

import io.tidemark.common.port.Clock;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Limits the replicas that the automatic balance copies to this node. The active controller sets it, not a config, so
 * that it never meets the limits of operators, and nothing of it is left behind. Thread-safe.
 */
public final class BalanceThrottle {
    private final ReplicationThrottle rate;
    private final AtomicLong copiedBytes = new AtomicLong();
    private volatile Set<TopicIdPartition> replicas = Set.of();

    /** Creates a throttle that applies to no replica; see {@link ReplicationThrottle}. */
    public BalanceThrottle(Clock clock, int windows, long windowMs) {
        rate = new ReplicationThrottle(clock, windows, windowMs);
    }

    /**
     * Limits some replicas from now on, and no others.
     *
     * @param newReplicas a few, since each fetch looks them up
     * @param bytesPerSecond for all of them together
     */
    public void limit(Set<TopicIdPartition> newReplicas, long bytesPerSecond) {
        rate.setLimit(bytesPerSecond);
        replicas = Set.copyOf(newReplicas);
    }

    /** Returns for how many milliseconds a replica must not fetch now. */
    public long waitMs(TopicIdPartition replica) {
        return appliesTo(replica) ? rate.waitMs() : 0;
    }

    /** Counts records that a replica has received. */
    public void record(TopicIdPartition replica, long bytes) {
        if (!appliesTo(replica))
            return;
        rate.record(bytes);
        copiedBytes.addAndGet(bytes);
    }

    private boolean appliesTo(TopicIdPartition replica) {
        Set<TopicIdPartition> limited = replicas;
        return !limited.isEmpty() && limited.contains(replica);
    }

    /** Returns how many bytes limited replicas have received since the start of the node. */
    public long copiedBytes() {
        return copiedBytes.get();
    }
}
