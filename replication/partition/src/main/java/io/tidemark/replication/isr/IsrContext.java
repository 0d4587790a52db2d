package io.tidemark.replication.isr;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.metadata.ClusterMetadata;
import io.tidemark.replication.metadata.IsrProposer;
import io.tidemark.replication.replica.ReplicationLimits;

/**
 * What the leaders of one shard share to maintain their ISRs. Owned by the shard.
 *
 * @param silentBrokers the brokers that have already kept a produce request waiting for too long
 */
public record IsrContext(Shard shard, Clock clock, ReplicationLimits limits, ClusterMetadata cluster,
        IsrProposer proposer, SilentBrokers silentBrokers) {
    public IsrContext(Shard shard, Clock clock, ReplicationLimits limits, ClusterMetadata cluster,
            IsrProposer proposer) {
        this(shard, clock, limits, cluster, proposer, new SilentBrokers(shard, limits.replicaLagTimeMaxMs()));
    }

    long nowMs() {
        return clock.monotonicMs();
    }
}
