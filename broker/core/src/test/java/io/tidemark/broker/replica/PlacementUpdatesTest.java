package io.tidemark.broker.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.fetch.FetchKey;
import io.tidemark.broker.fetch.FetchSession;
import io.tidemark.broker.fetch.FetchSessionFactory;
import io.tidemark.broker.placement.ShardPlacement;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.fetch.ShardFetchSession;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.repair.DamageListener;
import io.tidemark.replication.repair.RepairSource;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** A partition whose shard changes, because the one that it had is busy when it is placed. */
class PlacementUpdatesTest {

    private static final int SELF = 1;
    private static final int SHARDS = 4;
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Uuid FIRST = new Uuid(1, 2);
    private static final Uuid SECOND = new Uuid(1, 3);

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedProcess process = scheduler.process("broker");
    private final List<SimulatedShard> shards = Stream.generate(() -> process.shard("shard")).limit(SHARDS)
            .toList();
    private final List<LogEnvironment> owners = new ArrayList<>();
    private final double[] utilization = new double[SHARDS];
    private final ShardPlacement placement = new ShardPlacement(SELF, SHARDS, shard -> utilization[shard]);
    private final LogStore store;
    private final ReplicaHost host;
    private ClusterImage image = ClusterImage.EMPTY;

    PlacementUpdatesTest() throws LogDirectoryRefusedException {
        SimulatedDisk disk = new SimulatedDisk(1);
        FailingFaultHandler faults = new FailingFaultHandler();
        SeededRandomness random = new SeededRandomness(1);
        shards.forEach(_ -> owners.add(new LogEnvironment(disk, scheduler.clock(), random, faults, 10)));
        store = LogStore.open(new LogStore.Setup(disk, scheduler.clock(), random, faults,
                each -> owners.get(placement.shardOf(each)), _ -> LogConfig.DEFAULT, 1),
                List.of(Path.of("/a"), Path.of("/b")), SELF, "cluster");
        NodeConfig node = NodeConfigs.of("process.roles=broker", "node.id=" + SELF,
                "listeners=PLAINTEXT://broker:9092",
                "controller.quorum.voters=9@controller:9093", "controller.listener.names=CONTROLLER");
        host = new ReplicaHost(new ReplicaHost.Dependencies(node, shards, placement, store,
                process.pool("io", 1, 10, 1), scheduler.clock(), faults, new MetadataCache(node, null),
                _ -> _ -> {},
                (_, _) -> {}, _ -> RepairSource.NONE, DamageListener.NONE, (context, _) -> context));
        host.onRegistered(5);
        apply(Events.registered(SELF, 5), Events.unfenced(SELF, 5));
    }

    @Test
    void aLogThatWasOpenedAtTheStartGoesToTheShardOfItsReplica() {
        store.create(ORDERS, FIRST);
        int atStart = makeItsShardBusy();

        create(FIRST);

        assertThat(shardServing(FIRST)).isNotEqualTo(atStart);
    }

    @Test
    void aSuccessorStaysOnTheShardThatIsStillDeletingItsName() {
        create(FIRST);
        int deleting = makeItsShardBusy();

        apply(Events.topicDeleted(FIRST));
        create(SECOND);

        assertThat(shardServing(SECOND)).isEqualTo(deleting);
    }

    @Test
    void aNameIsPlacedAgainOnceItsLogIsDeleted() {
        create(FIRST);
        int before = makeItsShardBusy();

        apply(Events.topicDeleted(FIRST));
        scheduler.runForMs(1_000, 100_000);
        create(SECOND);

        assertThat(shardServing(SECOND)).isNotEqualTo(before);
    }

    @Test
    void aDirectoryThatWasChosenBeforeTheAssignmentHoldsOnAnyShard() {
        int asked = makeItsShardBusy();
        shards.get(asked).run(() -> host.of(ORDERS).moveTo(ORDERS, store.directories().getLast()));

        create(FIRST);

        assertThat(shardServing(FIRST)).isNotEqualTo(asked);
        assertThat(store.directoryOf(ORDERS)).isSameAs(store.directories().getLast());
    }

    @Test
    void theOldestChoiceOfADirectoryIsDroppedAtTheLimit() {
        PreferredDirectories preferred = new PreferredDirectories(1);
        for (int number = 0; number <= PreferredDirectories.MAX_PER_SHARD; number++)
            preferred.put(new TopicPartition("orders", number), store.directories().getLast());

        assertThat(preferred.take(ORDERS)).isNull();
        assertThat(preferred.take(new TopicPartition("orders", 1))).isNotNull();
    }

    @Test
    void aFetchSessionFindsAPartitionThatTheBrokerHasGainedSince() {
        apply(Events.registered(SELF + 1, 6), Events.unfenced(SELF + 1, 6));
        apply(Events.topic(FIRST, "orders"), Events.created(Events.partition(FIRST, 0, SELF + 1)));
        FetchSession session = new FetchSessionFactory(() -> image, host, MemoryBudget.unlimited())
                .create(shards.getFirst());
        session.put(new FetchKey(Uuid.ZERO_UUID, "orders", 0), new PartitionFetch(new FetchReader.Repair(), 0,
                PartitionFetch.NO_EPOCH, PartitionFetch.NO_EPOCH, 1));
        assertThat(fetch(session)).containsExactly(Errors.NOT_LEADER_OR_FOLLOWER);
        makeItsShardBusy();

        ClusterImage elsewhere = image;
        image = ClusterImage.EMPTY.replay(List.of(Events.registered(SELF, 5), Events.unfenced(SELF, 5),
                Events.topic(FIRST, "orders"), Events.created(Events.partition(FIRST, 0, SELF))), 9).after();
        host.onDelta(ClusterDelta.between(elsewhere, image));
        scheduler.runForMs(1_000, 100_000);

        assertThat(fetch(session)).containsExactly(Errors.NONE);
    }

    private List<Errors> fetch(FetchSession session) {
        List<Errors> errors = new ArrayList<>();
        shards.getFirst().run(() -> session.fetch(new ShardFetchSession.FetchParams(0, 1, 0),
                results -> results.forEach(each -> errors.add(each.partition().error()))));
        scheduler.runForMs(1_000, 100_000);
        return errors;
    }

    private int makeItsShardBusy() {
        utilization[host.indexOf(ORDERS)] = 1;
        return host.indexOf(ORDERS);
    }

    private int shardServing(Uuid topicId) {
        int index = host.indexOf(ORDERS);
        assertThat(shards.get(index).call(() -> host.of(ORDERS).find(new TopicIdPartition(topicId, ORDERS))))
                .isInstanceOfSatisfying(ShardReplicas.PartitionLookup.Hosted.class,
                        hosted -> assertThat(hosted.partition().log().owner()).isSameAs(owners.get(index)));
        return index;
    }

    private void create(Uuid topicId) {
        apply(Events.topic(topicId, "orders"), Events.created(Events.partition(topicId, 0, SELF)));
        scheduler.runForMs(1_000, 100_000);
    }

    private void apply(MetadataRecord... records) {
        ClusterDelta delta = image.replay(List.of(records), image.endOffset() + 1);
        image = delta.after();
        host.onDelta(delta);
    }
}
