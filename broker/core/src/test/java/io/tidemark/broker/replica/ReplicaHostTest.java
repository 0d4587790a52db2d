package io.tidemark.broker.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.placement.ShardPlacement;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.DeletionsImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.PartitionChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.peer.Allowance;
import io.tidemark.common.port.Disk;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.repair.DamageListener;
import io.tidemark.replication.repair.RepairSource;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.LevelCost;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which metadata deletes the log that a broker has found at its start. */
class ReplicaHostTest {
    private static final int SELF = 1;
    private static final long EPOCH = 5;
    private static final Path DATA = Path.of("/data");
    private static final Uuid FOUND = new Uuid(1, 2);

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedDisk disk = new SimulatedDisk(1);
    private LogStore store;
    private ReplicaHost host;
    private ClusterImage image = ClusterImage.EMPTY;

    @BeforeEach
    void startWithOneDirectory() throws LogDirectoryRefusedException {
        start(DATA);
    }

    private void start(Path... directories) throws LogDirectoryRefusedException {
        FailingFaultHandler faults = new FailingFaultHandler();
        SeededRandomness random = new SeededRandomness(1);
        LogEnvironment owner = new LogEnvironment(disk, scheduler.clock(), random, faults, 10);
        store = LogStore.open(new LogStore.Setup(disk, scheduler.clock(), random, faults, _ -> owner,
                _ -> LogConfig.DEFAULT, 1), List.of(directories), SELF, "cluster");
        store.create(new TopicPartition("orders", 0), FOUND);
        NodeConfig node = NodeConfigs.of("process.roles=broker", "node.id=" + SELF,
                "listeners=PLAINTEXT://broker:9092",
                "controller.quorum.voters=9@controller:9093", "controller.listener.names=CONTROLLER");
        SimulatedProcess process = scheduler.process("broker with " + List.of(directories));
        host = new ReplicaHost(new ReplicaHost.Dependencies(node, List.of(process.shard("shard")),
                new ShardPlacement(node.nodeId(), 1, _ -> 0), store,
                process.pool("io", 1, 10, 1), scheduler.clock(), faults,
                new MetadataCache(node, new ControllerContact(scheduler.clock(),
                        new Allowance(scheduler.clock(), () -> 0))),
                _ -> _ -> {},
                (_, _) -> {}, _ -> RepairSource.NONE, DamageListener.NONE, (context, _) -> context));
    }

    @Test
    void logsThatTheMetadataDoesNotKnowAreKept() throws IOException {
        register();
        assertThat(logs()).containsExactly("orders-0");
        Uuid other = new Uuid(1, 3);
        apply(Events.topic(other, "orders"), partition(other));
        apply(Events.topicDeleted(other));
        assertThat(logs()).singleElement().asString().endsWith("-stray");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void aDeletionDeletesTheLogAlsoIfItsSuccessorComesInTheSameDelta(long successor) throws IOException {
        apply(Events.topic(FOUND, "orders"), partition(FOUND));
        register();
        Uuid other = new Uuid(1, successor);
        apply(Events.topicDeleted(FOUND), Events.topic(other, "orders"), partition(other));
        assertThat(logs()).containsExactly("orders-0");
    }

    @Test
    void anImageWithoutTheBrokersRegistrationOpensAndDeletesNothing() throws IOException {
        host.onRegistered(EPOCH);
        Uuid other = new Uuid(1, 3);
        apply(Events.topic(FOUND, "orders"), partition(FOUND), Events.topic(other, "other"),
                partition(other));
        apply(Events.topicDeleted(FOUND));
        assertThat(logs()).containsExactly("orders-0");
    }

    /** A coordinator deletes the share states of topics that its image lacks, so an outdated image must not start one. */
    @Test
    void anImageFromBeforeTheRegistrationStartsNoShareCoordinator() {
        List<Boolean> leaderships = new ArrayList<>();
        host.shards().getFirst().addLeadershipListener(Topic.SHARE_GROUP_STATE_TOPIC_NAME,
                partition -> leaderships.add(partition.isLeader()));
        Uuid states = new Uuid(1, 3);
        host.onRegistered(EPOCH);

        apply(Events.registered(SELF, EPOCH - 1), Events.unfenced(SELF, EPOCH - 1),
                Events.topic(states, Topic.SHARE_GROUP_STATE_TOPIC_NAME),
                Events.created(Events.partition(states, 0, SELF)));
        assertThat(leaderships).as("led by the previous process").isEmpty();

        apply(Events.topicDeleted(states), Events.fenced(SELF, EPOCH - 1), Events.registered(SELF, EPOCH),
                Events.unfenced(SELF, EPOCH), Events.topic(FOUND, Topic.SHARE_GROUP_STATE_TOPIC_NAME),
                Events.created(Events.partition(FOUND, 0, SELF)));
        assertThat(leaderships).containsExactly(true);
    }

    @Test
    void onlyPartitionsFromBeforeTheRegistrationCanBeLostWithADirectory() {
        Uuid before = new Uuid(1, 3);
        Uuid after = new Uuid(1, 4);
        apply(Events.topic(before, "before"), partition(before));
        register();
        apply(Events.topic(after, "after"), partition(after));
        assertThat(store.lostLogs()).containsExactly(new TopicPartition("before", 0));
    }

    private void keepDeletedTopics() {
        host.keepDeletedTopics(host.shards().getFirst().shard());
        apply(Events.topic(FOUND, "orders"), partition(FOUND));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void topicsSwapTheirLogsWhetherOrNotTheBrokerSeesEachStep(boolean isAway) throws IOException {
        keepDeletedTopics();
        disk.open(DATA.resolve("orders-0/mark"), Disk.Mode.APPEND).close();
        Uuid other = new Uuid(1, 3);
        if (!isAway)
            register();
        apply(Events.topicKept(FOUND, 1), Events.topic(other, "orders"), partition(other));
        apply(Events.topicUndeleted(FOUND, "old", 2));
        if (isAway)
            register();

        assertThat(logs()).containsExactlyInAnyOrder("orders-0", "old-0");
        assertThat(disk.names(DATA.resolve("old-0"))).contains("mark");
        assertThat(hosted()).map(each -> each.id().topicId()).containsExactlyInAnyOrder(FOUND, other);
    }

    /** A recovery would cut the damaged batch off; a clean log leaves it to its readers, which have it repaired. */
    @Test
    void anUndeleteDoesNotReadTheRecordsOfALargeLog() throws IOException {
        keepDeletedTopics();
        register();
        PartitionLog log = hosted().getFirst().log();
        for (int i = 0; i < 4; i++)
            log.append(Batches.of(1, new byte[300_000]), 0, AppendOrigin.CLIENT);
        log.write();
        apply(Events.topicKept(FOUND, 1));
        disk.flipBit(DATA.resolve(logs().getFirst()).resolve("00000000000000000000.log"), 8 * 1_100_000);
        apply(Events.topicUndeleted(FOUND, "orders", 2));
        assertThat(hosted()).map(each -> each.log().recoveryPoint()).containsExactly(4L);
    }

    @Test
    void anUndeletedLogThatMayBeInAFailedDirectoryIsNeitherLostNorReplaced() throws Exception {
        Path failed = Path.of("/failed");
        store.close();
        disk.faults().failUnder(failed);
        start(DATA, failed);
        keepDeletedTopics();
        Uuid other = new Uuid(1, 3);
        apply(Events.topic(other, "other"), partition(other), Events.topicKept(other, 1));
        register();

        apply(Events.topicUndeleted(other, "other", 2));

        assertThat(store.lostLogs()).isEmpty();
        assertThat(logs()).containsExactly("orders-0");
        assertThat(store.directoryOf(new TopicPartition("other", 0))).isSameAs(store.directories().getLast());
    }

    @Test
    void aPurgeThatTheBrokerHasMissedDeletesTheLog() throws IOException {
        keepDeletedTopics();
        apply(Events.topicKept(FOUND, 1), Events.topicPurged(FOUND, 2));
        register();

        assertThat(logs()).singleElement().asString().endsWith("-delete");
    }

    @Test
    void aKeptLogThatTheMetadataDoesNotKnowStays() throws IOException {
        store.kept().keep(Set.of("orders"), Set.of(FOUND), _ -> false);
        host.keepDeletedTopics(host.shards().getFirst().shard());
        Uuid other = new Uuid(1, 3);
        apply(Events.topic(other, "orders"), partition(other), Events.topicKept(other, 1),
                Events.topicPurged(other, 2));
        register();

        assertThat(logs()).singleElement().asString().endsWith("-kept");
    }

    @Test
    void anUndeletedReplicaWithoutItsLogStaysClosedUntilTheLossIsReported() throws IOException {
        keepDeletedTopics();
        register();
        apply(Events.topicKept(FOUND, 1));
        disk.rename(DATA.resolve(logs().getFirst()), DATA.resolve("away"));
        apply(Events.topicUndeleted(FOUND, "orders", 2));
        assertThat(hosted()).isEmpty();

        store.acknowledgeLostLog(new TopicPartition("orders", 0));
        apply();
        assertThat(hosted()).hasSize(1);
    }

    @Test
    void theTimeOfTheDeletionDoesNotCountTowardsRetention() {
        keepDeletedTopics();
        register();
        long nowMs = scheduler.clock().wallMs();
        apply(Events.config(ConfigResourceType.TOPIC, "orders", Map.of("retention.ms", "30000")),
                Events.topicKept(FOUND, nowMs - 500_000));
        apply(Events.topicUndeleted(FOUND, "orders", nowMs));
        assertThat(hosted().getFirst().log().config().retention().ms()).isEqualTo(530_000);

        scheduler.runForMs(RetentionGrace.CHECK_MS, 100_000);
        assertThat(hosted().getFirst().log().config().retention().ms()).isEqualTo(30_000);
    }

    @Test
    void nothingExpiresWhileATopicIsBeingRestored() {
        keepDeletedTopics();
        register();
        apply(Events.config(ConfigResourceType.TOPIC, "orders", Map.of("retention.ms", "30000")),
                Events.record().setMirroredTopicChanged(MirroredTopicChanged.newBuilder()
                        .setTopicId(UuidValues.of(FOUND)).setRestorePoint("h-1")).build());
        assertThat(hosted().getFirst().log().config().retention().ms()).isNegative();

        apply(Events.mirrored(FOUND, "", true),
                Events.record().setPartitionChanged(PartitionChanged.newBuilder()
                        .setTopicId(UuidValues.of(FOUND)).setLeaderEpoch(9).setPartitionEpoch(9)).build());
        assertThat(hosted().getFirst().log().config().retention().ms()).isEqualTo(30_000);
    }

    private List<Partition> hosted() {
        List<Partition> found = new ArrayList<>();
        host.collect(ShardReplicas::partitions, found::addAll);
        apply();
        return found;
    }

    private void register() {
        host.onRegistered(EPOCH);
        apply(Events.registered(SELF, EPOCH));
    }

    private static MetadataRecord partition(Uuid topicId) {
        return Events
                .created(Events.partition(topicId, 0, SELF).clearIsr().setLeader(PartitionImage.NO_LEADER)
                        .setLastKnownLeader(SELF));
    }

    private void apply(MetadataRecord... records) {
        ClusterDelta delta = image.replay(List.of(records), image.endOffset() + 1);
        image = delta.after();
        host.onDelta(delta);
        scheduler.runForMs(1_000, 100_000);
    }

    private List<String> logs() throws IOException {
        return disk.names(DATA).stream().filter(name -> name.contains("-0")).toList();
    }

    @LevelCost.Check
    void theCostOfFollowingAPurgeStaysLevel() throws IOException {
        keepDeletedTopics();
        register();
        LevelCost.require(DeletionsImage.MAX_PURGED, i -> {
            Uuid id = new Uuid(99, i);
            apply(Events.topic(id, "scratch"), Events.topicKept(id, i), Events.topicPurged(id, i));
        });
    }
}
