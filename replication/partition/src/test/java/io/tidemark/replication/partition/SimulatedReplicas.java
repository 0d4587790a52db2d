package io.tidemark.replication.partition;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.metadata.ClusterMetadata;
import io.tidemark.replication.replica.ReplicationLimits;
import io.tidemark.replication.throttle.ReplicationThrottles;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedShard;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicIdPartition;

/** Opens logs and replicas on simulated disks. */
public final class SimulatedReplicas {
    /** A cluster whose brokers are all alive. */
    private static final ClusterMetadata ALL_ALIVE = new ClusterMetadata() {
        @Override
        public long ownBrokerEpoch() {
            return 10;
        }

        @Override
        public boolean mayJoinIsr(int brokerId, long brokerEpoch) {
            return true;
        }

        @Override
        public boolean isAlive(int brokerId) {
            return true;
        }
    };

    private SimulatedReplicas() {}

    /**
     * Opens a broker's logs, all with the same config.
     *
     * @param openSegments the maximum number of open segments
     */
    public static LogStore store(int brokerId, Disk disk, Clock clock, SeededRandomness random,
            FaultHandler faults, int openSegments, LogConfig config, List<Path> directories) {
        return store(brokerId, new LogEnvironment(disk, clock, random, faults, openSegments), config,
                directories);
    }

    static LogStore store(int brokerId, LogEnvironment owner, LogConfig config, List<Path> directories) {
        try {
            return LogStore.open(
                    new LogStore.Setup(owner.disk(), owner.clock(), owner.randomness(), owner.faultHandler(),
                            _ -> owner, _ -> config, 1),
                    directories,
                    brokerId, "cluster");
        } catch (LogDirectoryRefusedException e) {
            throw new AssertionError(e);
        }
    }

    /** Opens a partition's log, and creates it if necessary. */
    public static Partition open(ReplicaContext context, LogStore store, TopicIdPartition id, int minInsync) {
        PartitionLog log = store.create(id.topicPartition(), id.topicId());
        return new Partition(context, id, id.topic(), log,
                Objects.requireNonNull(store.directoryOf(id.topicPartition())), minInsync);
    }

    /** Opens the replica of broker 1, in a cluster whose brokers are all alive and whose controllers never answer. */
    public static Partition open(SimulatedShard shard, Clock clock, Executor io, FaultHandler faults,
            FetchSchedule schedule, LogStore store, TopicIdPartition id, int minInsync) {
        return open(context(shard, clock, io, faults, schedule), store, id, minInsync);
    }

    /** Returns the context of such replicas. */
    public static ReplicaContext context(SimulatedShard shard, Clock clock, Executor io, FaultHandler faults,
            FetchSchedule schedule) {
        return new ReplicaContext(1, shard, clock, io, faults, (_, _) -> {}, ALL_ALIVE, schedule,
                ReplicationLimits.DEFAULT, new ReplicationThrottles(clock, 1, 1));
    }
}
