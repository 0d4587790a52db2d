package io.tidemark.replication.partition;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.isr.FollowerLinks;
import io.tidemark.replication.isr.IsrContext;
import io.tidemark.replication.metadata.ClusterMetadata;
import io.tidemark.replication.metadata.IsrProposer;
import io.tidemark.replication.repair.DamageListener;
import io.tidemark.replication.repair.RepairPorts;
import io.tidemark.replication.repair.RepairSource;
import io.tidemark.replication.replica.DiskTurns;
import io.tidemark.replication.replica.JobContext;
import io.tidemark.replication.replica.ReplicationLimits;
import io.tidemark.replication.throttle.ReplicationThrottles;
import io.tidemark.replication.tier.ShardTier;
import io.tidemark.replication.traffic.ShardTraffic;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The dependencies and state that all partitions of one shard share. Owned by the shard.
 *
 * @param brokerId this broker's id
 * @param io runs flushes, truncations and copies; it may reject tasks
 * @param throttles the node's replication throttles, shared by all shards
 * @param turnWrites writes appended batches at the end of each turn of the shard's loop
 * @param isr the part that leaders need for their ISRs
 * @param jobs the part that the background work on logs needs
 * @param repairs gets intact batches from other replicas, and receives which replicas are damaged
 * @param traffic counts records, bytes and requests by topic
 * @param tier the remote storage; null if the node has none
 */
public record ReplicaContext(int brokerId, Shard shard, Clock clock, Executor io, FaultHandler faults,
        IsrProposer proposer, ClusterMetadata cluster, FetchSchedule fetches, ReplicationLimits limits,
        ReplicationThrottles throttles, TurnWrites turnWrites, IsrContext isr, JobContext jobs,
        RepairPorts repairs, ShardTraffic traffic, @Nullable ShardTier tier) {
    public ReplicaContext(int brokerId, Shard shard, Clock clock, Executor io, FaultHandler faults,
            IsrProposer proposer, ClusterMetadata cluster, FetchSchedule fetches, ReplicationLimits limits,
            ReplicationThrottles throttles) {
        this(brokerId, shard, clock, io, faults, proposer, cluster, fetches, limits, throttles,
                new TurnWrites(shard), new IsrContext(shard, clock, limits, cluster, proposer),
                new JobContext(shard, clock, io, limits, new DiskTurns(clock)),
                new RepairPorts(shard, clock), new ShardTraffic(),
                null);
    }

    /** Returns this context with access to other replicas for repairs. */
    public ReplicaContext with(RepairSource otherReplicas, DamageListener damageListener) {
        return new ReplicaContext(brokerId, shard, clock, io, faults, proposer, cluster, fetches, limits,
                throttles, turnWrites, isr, jobs,
                new RepairPorts(shard, clock, otherReplicas, damageListener, repairs.slots()), traffic, tier);
    }

    /** Returns this context with the state that all shards of the broker share. */
    public ReplicaContext with(FollowerLinks links) {
        return new ReplicaContext(brokerId, shard, clock, io, faults, proposer, cluster, fetches, limits,
                throttles, turnWrites, isr.with(links), jobs, repairs, traffic,
                tier);
    }

    /** Returns this context with remote storage. */
    public ReplicaContext with(ShardTier remoteStorage) {
        return new ReplicaContext(brokerId, shard, clock, io, faults, proposer, cluster, fetches, limits,
                throttles, turnWrites, isr, jobs, repairs, traffic, remoteStorage);
    }

    /** Runs a task on an I/O thread, and submits it again later as long as the threads reject it. */
    public void onIo(Runnable task) {
        jobs.onIo(task);
    }

    /** The monotonic time in milliseconds, for deadlines and lags. */
    public long nowMs() {
        return clock.monotonicMs();
    }
}
