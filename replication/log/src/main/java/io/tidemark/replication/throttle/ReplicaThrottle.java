package io.tidemark.replication.throttle;

import org.apache.kafka.common.TopicIdPartition;

/** Applies the node's replication throttles to one replica (KIP-73). Owned by the shard. */
public final class ReplicaThrottle {
    private final ReplicationThrottles nodeThrottles;
    private final TopicIdPartition replica;
    private Throttled throttled = Throttled.NONE;

    public ReplicaThrottle(ReplicationThrottles nodeThrottles, TopicIdPartition replica) {
        this.nodeThrottles = nodeThrottles;
        this.replica = replica;
    }

    public void set(Throttled newThrottled) {
        throttled = newThrottled;
    }

    /** Returns whether the leader's throttle applies to this replica, exceeded or not. */
    public boolean appliesToSending() {
        return throttled.asLeader();
    }

    /** Returns whether followers outside the ISR currently get no records. */
    public boolean isSendingThrottled() {
        return throttled.asLeader() && nodeThrottles.leader().isExceeded();
    }

    /** Returns for how many milliseconds a follower that is behind must not fetch. */
    public long fetchDelayMs() {
        long operatorsMs = throttled.asFollower() ? nodeThrottles.follower().waitMs() : 0;
        return Math.max(operatorsMs, nodeThrottles.balance().waitMs(replica));
    }

    /** Counts records sent to a follower, in the ISR or not. */
    public void sent(int bytes) {
        if (throttled.asLeader())
            nodeThrottles.leader().record(bytes);
    }

    /** Counts records received from the leader. */
    public void received(int bytes) {
        if (throttled.asFollower())
            nodeThrottles.follower().record(bytes);
        nodeThrottles.balance().record(replica, bytes);
    }
}
