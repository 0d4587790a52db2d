package io.tidemark.broker.registry.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.net.Waits;
import io.tidemark.broker.net.frame.SocketBuffers;
import io.tidemark.broker.net.link.BrokerConnector;
import io.tidemark.broker.net.link.LinkSecurity;
import io.tidemark.broker.peer.BrokerCalls;
import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.produce.AppendCondition;
import io.tidemark.broker.registry.state.RegistryChange;
import io.tidemark.broker.registry.state.RegistryRecord;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.metadata.record.Listener;
import io.tidemark.common.peer.PeerNetwork;
import io.tidemark.common.status.RegistryProblem;
import io.tidemark.common.system.EventLoopShard;
import io.tidemark.common.system.SystemClock;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stores on a real broker. */
class ReplicatedSchemaLogTest {

    private static final Map<String, String> COMPACT = Map.of("cleanup.policy", "compact");
    private static final List<SimpleRecord> NOOP = List
            .of(new SimpleRecord(Utils.utf8("{\"keytype\":\"NOOP\"}"), null));

    private final List<BrokerCalls> connections = new ArrayList<>();
    private final List<ReplicatedSchemaLog> logs = new ArrayList<>();
    private final List<ApiMessage> forwarded = new CopyOnWriteArrayList<>();
    private TestBroker broker;
    @SuppressWarnings("NullAway.Init") // The broker provides it when it starts.
    private BrokerContext context;

    @BeforeEach
    void start(@TempDir Path root) throws Exception {
        broker = new TestBroker(root, it -> {
            context = new BrokerContext(it.config(), it.clock(), it.randomness(), it.metadataShard(), it.io(),
                    it.images(),
                    it.replicas(), it.readings(), (_, _, body, _, _, _) -> forwarded.add(body),
                    it.topics(), it.authorization(),
                    this::connect,
                    it.budgets());
            return List.of();
        });
    }

    @AfterEach
    void stop() {
        CompletableFuture.runAsync(() -> connections.forEach(BrokerCalls::close), context.metadataShard())
                .join();
        broker.close();
    }

    @Test
    void theLeaderAppendsOnlyAtTheExpectedOffsetAndInTheExpectedEpoch() throws Exception {
        broker.topic(SchemaTopic.NAME, 1, COMPACT);
        SchemaLeader leader = Objects.requireNonNull(new SchemaTopic(context).leader());
        SchemaLeader other = new SchemaLeader(leader.topicId(), leader.brokerId(), leader.epoch() + 1);
        Peers peers = connect();

        List<CompletableFuture<Errors>> results = List.of(leader.produce(peers, 0, NOOP),
                leader.produce(peers, 0, NOOP),
                leader.produce(peers, 2, NOOP), other.produce(peers, 1, NOOP),
                leader.produce(peers, 1, NOOP));

        assertThat(results).map(CompletableFuture::join).containsExactly(Errors.NONE, AppendCondition.NOT_MET,
                AppendCondition.NOT_MET, AppendCondition.NOT_MET, Errors.NONE);
        assertThat(broker.endOf(SchemaTopic.NAME, 0)).isEqualTo(2);
    }

    @Test
    void theLeaderIsNotTrustedWhileOnlyADeposedControllerResponds() throws Exception {
        broker.topic(SchemaTopic.NAME, 1, COMPACT);
        SchemaLog log = new ReplicatedSchemaLog(context);
        assertThat(log.end().join().offset()).isZero();

        broker.reachDeposedController();

        assertThatThrownBy(log.end()::join).hasMessageContaining("no contact with the controllers");
    }

    @Test
    void twoStoresGiveOutDistinctIdsAndAThirdLoadsThemInSeveralFetches() throws Exception {
        broker.topic(SchemaTopic.NAME, 1, COMPACT);
        List<SchemaStore> stores = List.of(newStore(), newStore());

        List<CompletableFuture<SubjectVersion>> results = IntStream.range(0, 30)
                .mapToObj(i -> stores.get(i % 2)
                        .submit(SchemaStoreTest.register("s" + i, "x".repeat(50_000 + i))))
                .toList();

        assertThat(results).map(each -> each.join().id()).doesNotHaveDuplicates();
        assertThat(newStore().latest().join().versions().size()).isEqualTo(30);
    }

    @Test
    void aLogThatWaitsForTheDiskIsNotTakenForAnEmptyOne() throws Exception {
        broker.topic(SchemaTopic.NAME, 1, COMPACT);
        Objects.requireNonNull(new SchemaTopic(context).leader()).produce(connect(), 0, NOOP).join();
        broker.evict(SchemaTopic.NAME);
        SchemaLog log = new ReplicatedSchemaLog(context);

        SchemaLog.Chunk first = log.next().join();
        assertThat(first.records().records()).isEmpty();
        assertThat(first.isLast()).isFalse();

        broker.releaseLoads();
        Waits.until("the record", () -> log.next().join().end().offset() == 1);
    }

    @Test
    void aTopicThatIsCreatedAgainIsNotMixedWithItsPredecessor() throws Exception {
        Uuid first = broker.topic(SchemaTopic.NAME, 1, COMPACT);
        SchemaStore store = newStore();
        store.submit(SchemaStoreTest.register("old", "")).join();

        broker.delete(SchemaTopic.NAME, first, 1);
        broker.topic(SchemaTopic.NAME, 1, COMPACT);
        context.metadataShard().execute(logs.getFirst()::onMetadataChange);
        newStore().submit(SchemaStoreTest.register("new", "")).join();

        assertThat(store.latest().join().versions().subjects()).containsExactly(SubjectName.parse("new"));
    }

    @Test
    void theIdsOfADeletedTopicAreNotGivenOutAgain() throws Exception {
        Uuid first = broker.topic(SchemaTopic.NAME, 1, COMPACT);
        SchemaStore store = newStore();
        store.submit(SchemaStoreTest.register("s", "lost")).join();
        broker.delete(SchemaTopic.NAME, first, 1);
        broker.topic(SchemaTopic.NAME, 1, COMPACT);
        context.metadataShard().execute(logs.getFirst()::onMetadataChange);

        assertThat(store.submit(SchemaStoreTest.register("s", "next")).join().id()).isEqualTo(2);
    }

    @Test
    void aNodeThatNeverSawTheDeletedTopicBeginsAboveTheFloorInEveryContext() throws Exception {
        broker.setOnBrokers("schema.id.floor", "1000000");
        broker.topic(SchemaTopic.NAME, 1, COMPACT);
        SchemaStore store = newStore();

        assertThat(List.of("a", "b", ":.lab:a"))
                .map(each -> store.submit(SchemaStoreTest.register(each, each)).join().id())
                .containsExactly(1_000_001, 1_000_002, 1_000_001);
        assertThat(forwarded).isEmpty();
    }

    @Test
    void anIdBeyondTheBlockThatADeletionSkipsRaisesTheFloor() throws Exception {
        broker.topic(SchemaTopic.NAME, 1, COMPACT);

        newStore().submit(_ -> new RegistryChange.Decided<>(
                List.of(new RegistryRecord.ReserveIds(".lab", 7_000_042)), true)).join();

        assertThat(forwarded).singleElement().asString().contains("schema.id.floor", "'7000000'");
    }

    @Test
    void nothingIsWrittenToATopicWithRetention() throws Exception {
        broker.topic(SchemaTopic.NAME, 1, Map.of("cleanup.policy", "compact,delete"));

        assertThatThrownBy(newStore().submit(SchemaStoreTest.register("s", ""))::join)
                .hasMessageContaining("cleanup.policy");
        assertThat(broker.endOf(SchemaTopic.NAME, 0)).isZero();
    }

    @Test
    void aTopicWithSeveralPartitionsHasNoKnownEnd() throws Exception {
        broker.topic(SchemaTopic.NAME, 2, COMPACT);

        assertThatThrownBy(new ReplicatedSchemaLog(context).end()::join)
                .hasMessageContaining("must have one");
    }

    @Test
    void theStatusNamesWhatIsWrongWithTheTopicOnceTheRegistryUsesIt() throws Exception {
        broker.topic(SchemaTopic.NAME, 2, Map.of());
        SchemaStore store = newStore();
        assertThat(StoreProblems.of(store, logs.getFirst())).isEmpty();

        store.start();

        assertThat(StoreProblems.of(store, logs.getFirst())).map(RegistryProblem::getCause).asString()
                .contains("cleanup.policy=delete", "more than one partition");
    }

    @Test
    void aTopicBeyondTheHeapIsReportedUntilItIsReplaced() throws Exception {
        Uuid first = broker.topic(SchemaTopic.NAME, 1, COMPACT);
        newStore().submit(SchemaStoreTest.register("s", "x".repeat(10_000))).join();
        SchemaStore small = newStore(new MemoryBudget(5_000));

        small.start();
        Waits.until("the report",
                () -> StoreProblems.of(small, logs.getLast()).contains(StoreProblems.TOO_LARGE));
        broker.delete(SchemaTopic.NAME, first, 1);

        Waits.until("an empty registry", () -> small.current() != null && !small.isTooLarge());
    }

    private SchemaStore newStore() {
        return newStore(MemoryBudget.unlimited());
    }

    private SchemaStore newStore(MemoryBudget budget) {
        logs.add(new ReplicatedSchemaLog(context));
        return new SchemaStore(
                new StoreContext(logs.getLast(), new ConfiguredIdFloor(context),
                        context.metadataShard(), context.io(), context.clock(),
                        context.randomness(), budget, 0));
    }

    private Peers connect() {
        Listener address = Listener.newBuilder().setHost("127.0.0.1").setPort(broker.port()).build();
        connections.add(new BrokerCalls(context.metadataShard(), _ -> Optional.of(address),
                BrokerConnector.of((EventLoopShard) context.metadataShard(), context.io(),
                        LinkSecurity.none(new PeerNetwork(SystemClock.INSTANCE)), SocketBuffers.AUTOMATIC,
                        () -> "")));
        return connections.getLast();
    }
}
