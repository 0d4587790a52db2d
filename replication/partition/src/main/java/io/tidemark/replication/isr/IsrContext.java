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
 * @param silentBrokers the brokers that have already kept a produce request waiting for too long
 * @param silence how long the brokers may fetch nothing
 * @param transfers how long the brokers may take for the responses that they were sent
 * @param window what the leaders may append beyond their own windows
 */
public record IsrContext(Shard shard, Clock clock, ReplicationLimits limits, ClusterMetadata cluster,
        IsrProposer proposer, SilentBrokers silentBrokers, SlowBrokers slowBrokers, SilenceAllowance silence,
        TransferTimes transfers, SharedWindow window) {

    public IsrContext(Shard shard, Clock clock, ReplicationLimits limits, ClusterMetadata cluster,
            IsrProposer proposer) {
        this(shard, clock, limits, cluster, proposer, new SilentBrokers(shard, limits.replicaLagTimeMaxMs()),
                new SlowBrokers(limits), new SilenceAllowance(limits, cluster::allowanceMs),
                new TransferTimes(limits), new SharedWindow(shard, clock, limits));
    }

    /** Returns this context with the state that all shards of the broker share. */
    public IsrContext with(SlowBrokers slow) {
        return new IsrContext(shard, clock, limits, cluster, proposer, silentBrokers, slow, silence,
                transfers,
                window);
    }

    long nowMs() {
        return clock.monotonicMs();
    }
}
