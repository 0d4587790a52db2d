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
import io.tidemark.common.port.Shard;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.fetch.ShardFetchSession;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.partition.CompanionTable;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.repair.DamageListener;
import io.tidemark.replication.repair.RepairSource;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A partition whose shard changes, because the one that it had is busy when it is placed, or later. */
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

    @Test
    void twoPartitionsThatBecomeBusyOnOneShardAreSeparated() {
        apply(Events.topic(FIRST, "orders"));
        for (int number = 0; number <= SHARDS; number++)
            apply(Events.created(Events.partition(FIRST, number, SELF)));
        scheduler.runForMs(1_000, 100_000);
        List<TopicPartition> pair = IntStream.rangeClosed(0, SHARDS)
                .mapToObj(number -> new TopicPartition("orders", number))
                .collect(Collectors.groupingBy(host::indexOf)).values().stream()
                .filter(each -> each.size() == 2).findAny().orElseThrow();
        new ShardBalancer(shards.getFirst(), scheduler.clock(), host, shard -> utilization[shard], 50)
                .begin();

        for (int period = 0; period < 50; period++) {
            Arrays.fill(utilization, 0);
            for (TopicPartition each : pair) {
                utilization[host.indexOf(each)] += 0.6;
                append(each);
            }
            scheduler.runForMs(ShardBalancer.PERIOD_MS, 100_000);
        }

        assertThat(host.indexOf(pair.getFirst())).isNotEqualTo(host.indexOf(pair.getLast()));
        assertThat(host.migrations().count()).isOne();
    }

    @Test
    void aMigratedLogBelongsToItsNewShard() {
        int source = createWithARecord();

        assertThat(migrateWithAWrite(10)).containsExactly(host.of(ORDERS));
        assertThat(shardServing(FIRST)).isNotEqualTo(source);
    }

    @Test
    void aPinnedReplicaStaysAndDelaysNoWrite() {
        int source = createWithARecord();
        onReplica(ORDERS, replica -> replica.departure().pin());

        assertThat(migrateWithAWrite(10)).containsExactly(host.shards().get(source));
        assertThat(shardServing(FIRST)).isEqualTo(source);
    }

    @Test
    void aReplicaWhoseWritesTakeTooLongStays() {
        int source = createWithARecord();
        onReplica(ORDERS, replica -> replica.departure().writeArrived());

        List<ShardReplicas> written = migrateWithAWrite(ReplicaMigration.MAX_DRAIN_MS);
        assertThat(written).isEmpty();
        scheduler.runForMs(10, 100_000);

        assertThat(written).containsExactly(host.shards().get(source));
        assertThat(shardServing(FIRST)).isEqualTo(source);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, SHARDS, SHARDS + 1, SHARDS + 2})
    void aDeletionReachesAReplicaInEachStepOfItsMigration(int steps) {
        int source = createWithARecord();
        host.migrations().begin(new TopicIdPartition(FIRST, ORDERS), (source + 1) % SHARDS);
        long last = scheduler.steps() + steps;
        scheduler.runUntil("the steps have run", () -> scheduler.steps() >= last, 1_000, 100_000);

        apply(Events.topicDeleted(FIRST));
        scheduler.runForMs(1_000, 100_000);

        assertThat(store.partitions()).isEmpty();
        assertThat(host.migrations().of(new TopicIdPartition(FIRST, ORDERS))).isNull();
    }

    @Test
    void aMigrationWaitsForTheWritesThatAnotherRouterMayHold() {
        int source = createWithARecord();
        SimulatedProcess standby = scheduler.process("standby");
        host.migrations().addRouter(standby.shard("standby"));
        standby.pause();
        assertThat(migrateWithAWrite(100)).isEmpty();

        standby.resume();
        scheduler.runForMs(100, 100_000);
        assertThat(shardServing(FIRST)).isEqualTo((source + 1) % SHARDS);
    }

    @Test
    void aRouterThatHangsDelaysWritesOnlyForALimitedTime() {
        int source = createWithARecord();
        SimulatedProcess standby = scheduler.process("standby");
        host.migrations().addRouter(standby.shard("standby"));
        standby.pause();

        List<ShardReplicas> written = migrateWithAWrite(ReplicaMigration.MAX_DRAIN_MS + 10);
        assertThat(written).containsExactly(host.shards().get(source));

        standby.resume();
        scheduler.runForMs(100, 100_000);
        assertThat(written).hasSize(1);
        assertThat(shardServing(FIRST)).isEqualTo(source);
    }

    @Test
    void stateBesideAReplicaArrivesBeforeItsRequestsAndItsTimersFollow() {
        int source = createWithARecord();
        Shard target = shards.get((source + 1) % SHARDS);
        CompanionTable<String, String> table = new CompanionTable<>();
        List<String> events = new ArrayList<>();
        onReplica(ORDERS, replica -> {
            table.put(replica.replicaShard(), "key", "state");
            replica.replicaShard().schedule(50, () -> events.add("timer on the target: " + target.inShard()));
        });

        migrateWithAWrite(0);
        host.migrations().dispatch(ORDERS, on -> events.add("found " + table.on(on.shard())), () -> {});
        scheduler.runForMs(100, 100_000);

        assertThat(events).containsExactly("found {key=state}", "timer on the target: true");
        assertThat(table.on(shards.get(source))).isEmpty();
    }

    @Test
    void aRequestThatWaitsForAMigrationStillCancelsItsTimeout() {
        createWithARecord();
        List<String> events = new ArrayList<>();
        List<Shard.Timer> timeouts = new ArrayList<>();
        onReplica(ORDERS, replica -> {
            replica.departure().writeArrived();
            timeouts.add(replica.replicaShard().schedule(50, () -> events.add("expired")));
        });
        migrateWithAWrite(10);

        host.migrations().dispatch(ORDERS, _ -> {
            timeouts.getFirst().cancel();
            events.add("heartbeat");
        }, () -> {});
        scheduler.runForMs(100, 100_000);
        onReplica(ORDERS, replica -> replica.departure().writeAnswered());
        scheduler.runForMs(100, 100_000);

        assertThat(events).containsExactly("heartbeat");
        assertThat(host.migrations().count()).isOne();
    }

    private int createWithARecord() {
        create(FIRST);
        append(ORDERS);
        scheduler.runForMs(1_000, 100_000);
        return host.indexOf(ORDERS);
    }

    /** Returns where a write runs that arrives during a migration. */
    private List<ShardReplicas> migrateWithAWrite(long ms) {
        TopicIdPartition id = new TopicIdPartition(FIRST, ORDERS);
        List<ShardReplicas> written = new ArrayList<>();
        host.migrations().begin(id, (host.indexOf(ORDERS) + 1) % SHARDS);
        assertThat(Objects.requireNonNull(host.migrations().of(id)).defer(written::add)).isTrue();
        scheduler.runForMs(ms, 100_000);
        return written;
    }

    private void append(TopicPartition partition) {
        ByteBuffer batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[10]))
                .buffer();
        onReplica(partition,
                replica -> replica.append(
                        new ProduceRequest(batch, AppendOrigin.CLIENT, 1, 1_000, ProduceRequest.ANY_EPOCH,
                                result -> assertThat(result.error()).isEqualTo(Errors.NONE))));
    }

    private void onReplica(TopicPartition partition, Consumer<Partition> action) {
        shards.get(host.indexOf(partition)).run(() -> action.accept(
                ((ShardReplicas.PartitionLookup.Hosted) host.of(partition)
                        .find(new TopicIdPartition(FIRST, partition))).partition()));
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
