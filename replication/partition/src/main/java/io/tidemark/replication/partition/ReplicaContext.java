package io.tidemark.replication.partition;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.metadata.ClusterMetadata;
import io.tidemark.replication.metadata.IsrProposer;
import io.tidemark.replication.repair.DamageListener;
import io.tidemark.replication.repair.RepairPorts;
import io.tidemark.replication.repair.RepairSource;
import io.tidemark.replication.throttle.ReplicationThrottles;
import io.tidemark.replication.tier.ShardTier;
import io.tidemark.replication.traffic.ShardTraffic;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The dependencies and state that all partitions of one shard share. Owned by the shard.
 *
 * @param brokerId this broker's id
 * @param io runs flushes, truncations and copies; it may reject tasks
 * @param throttles the node's replication throttles, shared by all shards
 * @param turnWrites writes appended batches at the end of each turn of the shard's loop
 * @param silentBrokers brokers that produce requests have already waited for in vain
 * @param repairs gets intact batches from other replicas, and receives which replicas are damaged
 * @param traffic counts records, bytes and requests by topic
 * @param tier the remote storage; null if the node has none
 */
public record ReplicaContext(int brokerId, Shard shard, Clock clock, Executor io, FaultHandler faults,
        IsrProposer proposer, ClusterMetadata cluster, FetchSchedule fetches, ReplicationLimits limits,
        ReplicationThrottles throttles, TurnWrites turnWrites, SilentBrokers silentBrokers,
        RepairPorts repairs, ShardTraffic traffic, @Nullable ShardTier tier) {
    public ReplicaContext(int brokerId, Shard shard, Clock clock, Executor io, FaultHandler faults,
            IsrProposer proposer, ClusterMetadata cluster, FetchSchedule fetches, ReplicationLimits limits,
            ReplicationThrottles throttles) {
        this(brokerId, shard, clock, io, faults, proposer, cluster, fetches, limits, throttles,
                new TurnWrites(shard), new SilentBrokers(shard, limits.replicaLagTimeMaxMs()),
                new RepairPorts(shard, clock), new ShardTraffic(), null);
    }

    /** Creates the context of a node without replication throttles. */
    public ReplicaContext(int brokerId, Shard shard, Clock clock, Executor io, FaultHandler faults,
            IsrProposer proposer, ClusterMetadata cluster, FetchSchedule fetches, ReplicationLimits limits) {
        this(brokerId, shard, clock, io, faults, proposer, cluster, fetches, limits,
                new ReplicationThrottles(clock, 1, 1));
    }

    /** Returns this context with access to other replicas for repairs. */
    public ReplicaContext with(RepairSource otherReplicas, DamageListener damageListener) {
        return new ReplicaContext(brokerId, shard, clock, io, faults, proposer, cluster, fetches, limits,
                throttles, turnWrites, silentBrokers,
                new RepairPorts(shard, clock, otherReplicas, damageListener, repairs.slots()), traffic, tier);
    }

    /** Returns this context with remote storage. */
    public ReplicaContext with(ShardTier remoteStorage) {
        return new ReplicaContext(brokerId, shard, clock, io, faults, proposer, cluster, fetches, limits,
                throttles,
                turnWrites, silentBrokers, repairs, traffic, remoteStorage);
    }

    /** Work that may block, for an I/O thread. */
    interface BlockingWork {
        void run() throws IOException;
    }

    /** Runs a task on an I/O thread, and submits it again later as long as the threads reject it. */
    public void onIo(Runnable task) {
        try {
            io.execute(task);
        } catch (RejectedExecutionException busy) {
            shard.schedule(limits.ioRetryMs(), () -> onIo(task));
        }
    }

    /** As {@link #onIo(Runnable)}; afterwards runs {@code then} on the shard with the work's failure, or null. */
    void onIo(BlockingWork work, Consumer<@Nullable IOException> then) {
        onIo(() -> {
            IOException failure = failureOf(work);
            shard.execute(() -> then.accept(failure));
        });
    }

    private static @Nullable IOException failureOf(BlockingWork work) {
        try {
            work.run();
            return null;
        } catch (IOException e) {
            return e;
        } catch (LogOfflineException e) {
            return new IOException(e.getMessage(), e);
        }
    }

    /** The monotonic time in milliseconds, for deadlines and lags. */
    public long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos());
    }

    /**
     * Returns when to check for records that may stay unflushed for {@code ms}, in milliseconds from now. The result
     * is aligned, so that all logs are checked at the same times.
     */
    long untilFlushCheckMs(long ms) {
        long nowMs = nowMs();
        return Math.ceilDiv(nowMs + ms, limits.flushCheckMs()) * limits.flushCheckMs() - nowMs;
    }
}
