package io.tidemark.replication.throttle;

import io.tidemark.common.port.Clock;

/**
 * The throttles of one node. Thread-safe.
 *
 * @param leader for what the node sends to followers ({@code leader.replication.throttled.rate})
 * @param follower for what the node fetches from leaders ({@code follower.replication.throttled.rate})
 * @param balance for the replicas that the automatic balance copies here
 */
public record ReplicationThrottles(ReplicationThrottle leader, ReplicationThrottle follower,
        BalanceThrottle balance) {
    /** Creates throttles without limits; see {@link ReplicationThrottle}. */
    public ReplicationThrottles(Clock clock, int windows, long windowMs) {
        this(new ReplicationThrottle(clock, windows, windowMs),
                new ReplicationThrottle(clock, windows, windowMs),
                new BalanceThrottle(clock, windows, windowMs));
    }
}
