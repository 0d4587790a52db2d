package io.tidemark.replication.isr;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.flow.SharedWindow;
import io.tidemark.replication.metadata.ClusterMetadata;
import io.tidemark.replication.metadata.IsrProposer;
import io.tidemark.replication.replica.ReplicationLimits;

/**
 * What the leaders of one shard share to maintain their ISRs. Owned by the shard.
 *
 * @param links shared with the other shards
 * @param window what the leaders may append beyond their own windows
 */
public record IsrContext(Shard shard, Clock clock, ReplicationLimits limits, ClusterMetadata cluster,
        IsrProposer proposer, SilentBrokers silentBrokers, FollowerLinks links, SharedWindow window) {

    public IsrContext(Shard shard, Clock clock, ReplicationLimits limits, ClusterMetadata cluster,
            IsrProposer proposer) {
        this(shard, clock, limits, cluster, proposer, new SilentBrokers(shard, limits),
                new FollowerLinks(limits), new SharedWindow(shard, clock, limits));
    }

    /** Returns this context with the state that all shards of the broker share. */
    public IsrContext with(FollowerLinks shared) {
        return new IsrContext(shard, clock, limits, cluster, proposer, silentBrokers, shared, window);
    }

    /** Adds the node's allowance to a time that a follower is given, up to the lag time. */
    long withAllowance(long ms) {
        return Math.min(ms + cluster.allowanceMs(), limits.replicaLagTimeMaxMs());
    }

    long nowMs() {
        return clock.monotonicMs();
    }
}
