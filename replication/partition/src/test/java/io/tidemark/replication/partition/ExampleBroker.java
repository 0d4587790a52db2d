package io.tidemark.replication.partition;

import io.tidemark.common.port.FaultHandler;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.metadata.ClusterMetadata;
import io.tidemark.replication.metadata.IsrProposer;
import io.tidemark.replication.partition.History.ObservedRecord;
import io.tidemark.replication.partition.ModelPartitionController.Image;
import io.tidemark.replication.partition.ModelPartitionController.Registration;
import io.tidemark.replication.replica.ReplicationLimits;
import io.tidemark.replication.throttle.ReplicationThrottles;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.TopicIdPartition;

/** A broker of an {@link ExampleCluster}: one replica on a simulated disk, and the last image that it has received. */
final class ExampleBroker implements ClusterMetadata {
    /** The defaults, without the additional time for followers of a cluster that has just started. */
    private static final ReplicationLimits LIMITS = new ReplicationLimits(10_000, 500, 100, 20, 100, 100,
            100, 1, 1);

    final int id;
    final SimulatedShard shard;
    final Partition partition;
    private Image image;

    ExampleBroker(int id, SimulatedScheduler scheduler, FaultHandler faults, IsrProposer proposer,
            ModelPartitionController controller) {
        this.id = id;
        this.image = controller.image();
        SimulatedProcess process = scheduler.process("broker-" + id);
        this.shard = process.shard("shard-" + id);
        LogStore store = SimulatedReplicas.store(id, new SimulatedDisk(id).withClock(scheduler.clock()),
                scheduler.clock(), new SeededRandomness(id), faults, 10, LogConfig.DEFAULT,
                List.of(Path.of("/data")));
        ReplicaContext context = new ReplicaContext(id, shard, scheduler.clock(),
                process.pool("io-" + id, 1, 10, 0), faults, proposer, this, _ -> {}, LIMITS,
                new ReplicationThrottles(scheduler.clock(), 1, 1));
        this.partition = SimulatedReplicas.open(context, store, OneReplica.id(), controller.minInsync());
    }

    void receive(Image newest) {
        image = newest;
        shard.run(() -> partition.assign(newest.partition()));
    }

    /** Describes the replica as the examples do. */
    String state() {
        String role = switch (partition.role()) {
            case Leader leader ->
                "leads in epoch " + leader.leaderEpoch() + " with ISR " + leader.registration().isr();
            case Follower follower ->
                "follows " + follower.registration().leader() + " in epoch " + follower.leaderEpoch();
            case PartitionRole.Settling _ -> "has no role";
            case PartitionRole.Offline _ -> "is offline";
        };
        PartitionLog log = partition.log();
        return role + ", log " + names(shard.call(() -> History.records(log, 0, log.logEndOffset())))
                + (log.logStartOffset() > 0 ? " from offset " + log.logStartOffset() : "")
                + ", high watermark " + log.highWatermark();
    }

    /** Names each record by its value, which is a letter, and its leader epoch. */
    static List<String> names(List<ObservedRecord> records) {
        return records.stream().map(each -> Character.toString(each.value()) + each.leaderEpoch()).toList();
    }

    @Override
    public long ownBrokerEpoch() {
        return registration(id).epoch();
    }

    @Override
    public boolean mayJoinIsr(int brokerId, long brokerEpoch) {
        return isAlive(brokerId) && registration(brokerId).epoch() == brokerEpoch;
    }

    @Override
    public boolean isAlive(int brokerId) {
        return !registration(brokerId).fenced();
    }

    @Override
    public boolean isEligible(TopicIdPartition of, int brokerId) {
        return image.partition().isr().contains(brokerId) || image.elr().contains(brokerId);
    }

    private Registration registration(int brokerId) {
        return Objects.requireNonNull(image.brokers().get(brokerId));
    }
}
