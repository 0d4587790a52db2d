package io.tidemark.broker.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.tidemark.broker.placement.ShardPlacement;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.system.OsDisk;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.repair.DamageListener;
import io.tidemark.replication.repair.RepairSource;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.LiveHeap;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The count of a broker with real files, beside the heap that it retains. */
class PartitionMemoryTest {
    private static final int SELF = 1;
    private static final long EPOCH = 5;
    private static final Uuid TOPIC = new Uuid(1, 2);
    private static final long LIMIT = 100L * PartitionMemory.REPLICA_BYTES;

    /** What a replica has in a running broker only: its lines of the metrics page, and a place in a fetcher. */
    private static final int ABSENT_BYTES = 800;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedProcess process = scheduler.process("broker");
    private final SimulatedShard shard = process.shard("shard");
    private final MemoryBudget budget = new MemoryBudget(LIMIT);
    private final LogStore store;
    private final ReplicaHost host;
    private final PartitionMemory memory;
    private ClusterImage image = ClusterImage.EMPTY;

    PartitionMemoryTest(@TempDir Path data) throws LogDirectoryRefusedException {
        FailingFaultHandler faults = new FailingFaultHandler();
        SeededRandomness random = new SeededRandomness(1);
        LogEnvironment owner = new LogEnvironment(OsDisk.INSTANCE, scheduler.clock(), random, faults, 1_000);
        store = LogStore.open(new LogStore.Setup(OsDisk.INSTANCE, scheduler.clock(), random, faults,
                _ -> owner, _ -> LogConfig.DEFAULT, 1), List.of(data), SELF, "cluster");
        NodeConfig node = NodeConfigs.of("process.roles=broker", "node.id=" + SELF,
                "listeners=PLAINTEXT://broker:9092",
                "controller.quorum.voters=9@controller:9093", "controller.listener.names=CONTROLLER");
        MetadataCache images = new MetadataCache(node, null);
        host = new ReplicaHost(new ReplicaHost.Dependencies(node, List.of(shard),
                new ShardPlacement(node.nodeId(), 1, _ -> 0), store,
                process.pool("io", 1, 1_000, 1), scheduler.clock(), faults, images, _ -> _ -> {},
                (_, _) -> {}, _ -> RepairSource.NONE, DamageListener.NONE, (context, _) -> context));
        memory = new PartitionMemory(node, images, host, budget);
        host.begin();
        host.onRegistered(EPOCH);
        apply(List.of(Events.registered(SELF, EPOCH), Events.unfenced(SELF, EPOCH)));
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void assignedReplicasOpenAboveTheBudgetAndAreCountedCloseToTheirHeap() {
        create(new Uuid(1, 3), "warm-up", 1);
        appendToAll(0);
        long heap = LiveHeap.bytes();
        long counted = budget.usedBytes();
        int replicas = 800;
        create(TOPIC, "orders", replicas);
        appendToAll(0);
        assertThat(store.partitions()).hasSize(1 + replicas);
        assertThat((budget.usedBytes() - counted) / replicas)
                .isCloseTo((LiveHeap.bytes() - heap) / replicas + ABSENT_BYTES, withinPercentage(25));
    }

    @Test
    void segmentsLowerTheCapacityUntilTheirTopicIsDeleted() {
        assertThat(memory.replicaCapacity()).isEqualTo(100);
        create(TOPIC, "orders", 1);
        int withOneSegment = memory.replicaCapacity();
        for (int i = 0; i < 10; i++) appendToAll(i * TimeUnit.DAYS.toMillis(8));
        assertThat(memory.replicaCapacity()).isBetween(withOneSegment - 6, withOneSegment - 3);

        apply(List.of(Events.topicDeleted(TOPIC)));
        assertThat(budget.usedBytes()).isZero();
    }

    private void create(Uuid id, String name, int partitions) {
        List<MetadataRecord> records = new ArrayList<>(List.of(Events.topic(id, name)));
        for (int i = 0; i < partitions; i++) records.add(Events.created(Events.partition(id, i, SELF)));
        apply(records);
    }

    private void appendToAll(long timestampMs) {
        shard.run(() -> host.shards().getFirst().partitions().forEach(each -> {
            for (int i = 0; i < 2; i++)
                each.log().append(Batches.of(timestampMs, new byte[1]), each.log().latestEpoch(),
                        AppendOrigin.CLIENT);
            each.log().write();
        }));
        settle();
    }

    private void apply(List<MetadataRecord> records) {
        ClusterDelta delta = image.replay(records, image.endOffset() + 1);
        image = delta.after();
        host.onDelta(delta);
        settle();
    }

    private void settle() {
        scheduler.runForMs(10_000, 1_000_000);
        memory.replicaCapacity();
    }
}
