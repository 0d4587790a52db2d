package io.tidemark.replication.throttle;

/**
 * Whether the throttles apply to a replica.
 *
 * @param asLeader whether what it sends is counted, and followers outside the ISR wait
 *     ({@code leader.replication.throttled.replicas})
 * @param asFollower whether what it fetches is counted, and it waits while it is behind
 *     ({@code follower.replication.throttled.replicas})
 */
public record Throttled(boolean asLeader, boolean asFollower) {
    public static final Throttled NONE = new Throttled(false, false);
}
