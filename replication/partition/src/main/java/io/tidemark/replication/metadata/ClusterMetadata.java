package io.tidemark.replication.metadata;

import io.tidemark.replication.request.ConsumerLocation;
import org.apache.kafka.common.TopicIdPartition;

/**
 * The state of the cluster's brokers that a replica depends on, from the newest metadata image. Called on the shard.
 */
public interface ClusterMetadata {
    /** Returns the epoch of this broker's own registration, which its ISR proposals carry. */
    long ownBrokerEpoch();

    /**
     * Returns whether a follower may join an ISR: it is registered with this epoch, not fenced, and not in controlled
     * shutdown (KIP-841).
     */
    boolean mayJoinIsr(int brokerId, long brokerEpoch);

    /** Returns whether a broker is registered and not fenced. */
    boolean isAlive(int brokerId);

    /**
     * Returns whether a broker may be elected leader of a partition, even if it is down now, because it has all
     * committed records: it is in the ISR or in the ELR (KIP-966).
     */
    default boolean isEligible(TopicIdPartition partition, int brokerId) {
        return false;
    }

    /** Returns whether a reassignment is adding a broker to the replicas of a partition. */
    default boolean isAdding(TopicIdPartition partition, int brokerId) {
        return false;
    }

    /**
     * Returns whether this broker has had no response from the controllers for so long that they may have fenced it
     * and elected other leaders for its partitions.
     */
    default boolean isSessionExpired() {
        return false;
    }

    /**
     * Returns whether a majority of the controllers has been silent for so long that the newest metadata may soon lack elections: half
     * of this broker's session, at whose end they may fence it.
     */
    default boolean mayLackElections() {
        return false;
    }

    /**
     * Returns whether the controllers have confirmed this broker so recently that they cannot have replaced a partition's
     * leader: within half a session and the topic's {@code leader.failover.delay.ms}.
     */
    default boolean holdsLease(TopicIdPartition partition) {
        return true;
    }

    /** Returns for how long a lease lasts without a {@code leader.failover.delay.ms}: half of the controllers' session. */
    default long leaseMs() {
        return Integer.MAX_VALUE;
    }

    /** Returns after how long a silence of this broker a partition has another leader. */
    default long replacedAfterMs(TopicIdPartition partition) {
        return Integer.MAX_VALUE;
    }

    /** Returns whether a broker still sends fetches to this one, for any partition. */
    default boolean isFollowedBy(int brokerId) {
        return true;
    }

    /** Returns the node's allowance: how much longer than usual a running broker may be silent. */
    default int allowanceMs() {
        return 0;
    }

    /**
     * Returns whether the controllers have answered any request that this broker sent at this time or later. A broker
     * that gets no responses from them may miss its followers' fetches for the same reason.
     *
     * @param sinceMs in milliseconds of the monotonic clock
     */
    default boolean haveControllersAnsweredSince(long sinceMs) {
        return true;
    }

    /**
     * Returns whether a broker is an eligible leader replica (KIP-966) in exactly this partition epoch; false if the
     * metadata has moved on.
     */
    default boolean isEligibleIn(TopicIdPartition partition, int partitionEpoch, int brokerId) {
        return false;
    }

    /**
     * Reports that a leader on this broker assumes that another broker has replaced it although no image says so, or
     * that it no longer assumes this.
     */
    default void reportStaleLeader(TopicIdPartition partition, boolean isDoubted) {}

    /**
     * Returns whether this broker leads the partition, but has lost the controllers and a member of the ISR. If so, it
     * counts as a stale leader while that lasts, and the caller must refuse its request. Called for requests that wait
     * for a coordinator instead of the followers.
     */
    default boolean redirectIfIsolated(TopicIdPartition partition) {
        return false;
    }

    /**
     * Returns whether a broker is alive, in the consumer's rack, and reachable through the consumer's listener
     * (KIP-392). False where racks are not known.
     */
    default boolean isNear(int brokerId, ConsumerLocation location) {
        return false;
    }

    /** Returns whether the newest image has ended this broker's leadership of an epoch, which its shard may not know yet. */
    default boolean isLedByAnother(TopicIdPartition partition, int leaderEpoch) {
        return false;
    }
}
