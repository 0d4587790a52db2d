package io.tidemark.replication.isr;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.flow.SharedWindow;
import io.tidemark.replication.flow.WriterRecovery;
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
        TransferTimes transfers, FollowerDistances distances,
        SharedWindow window) {
    public IsrContext(Shard shard, Clock clock, ReplicationLimits limits, ClusterMetadata cluster,
            IsrProposer proposer) {
        this(shard, clock, limits, cluster, proposer, new SilentBrokers(shard, limits.replicaLagTimeMaxMs()),
                new SlowBrokers(limits), new SilenceAllowance(clock, limits, cluster::congestionMs),
                new TransferTimes(limits),
                new FollowerDistances(),
                new SharedWindow(shard, clock, limits, new WriterRecovery()));
    }

    /** Returns this context with the state that all shards of the broker share. */
    public IsrContext with(SlowBrokers slow, FollowerDistances measured, WriterRecovery recovery) {
        return new IsrContext(shard, clock, limits, cluster, proposer, silentBrokers, slow, silence,
                transfers, measured,
                new SharedWindow(shard, clock, limits, recovery));
    }

    long nowMs() {
        return clock.monotonicMs();
    }
}
