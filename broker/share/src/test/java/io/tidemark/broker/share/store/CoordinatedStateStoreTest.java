package io.tidemark.broker.share.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.share.DeliveryState;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.ShareStateStore.ReadResult;
import io.tidemark.broker.share.ShareStateStore.SummaryResult;
import io.tidemark.broker.share.StateBatch;
import io.tidemark.broker.share.StateUpdate;
import io.tidemark.broker.share.api.TestShares;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store of broker 2, whose coordinators are on broker 1: each request goes over a real connection. */
class CoordinatedStateStoreTest {
    private static final int COORDINATORS = 2;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("store");
    private final NodeConfig config = NodeConfigs.of("process.roles=broker", "node.id=" + TestBroker.OTHER,
            "listeners=PLAINTEXT://127.0.0.1:0", "controller.quorum.voters=9@127.0.0.1:9",
            "controller.listener.names=CONTROLLER");
    private final MetadataCache images = new MetadataCache(config, null);
    private final TestShares shares = new TestShares();
    private TestBroker broker;
    private SharePartitionId id;
    private CoordinatedStateStore store;
    private int createdTopics;

    @BeforeEach
    void start(@TempDir Path root) throws Exception {
        broker = new TestBroker(root, shares);
        Uuid orders = broker.topic("orders", 1);
        id = new SharePartitionId("crew", orders, 0);
        Uuid states = broker.topic(Topic.SHARE_GROUP_STATE_TOPIC_NAME, COORDINATORS);
        images.set(ClusterImage.EMPTY.replay(List.of(Events.registered(TestBroker.SELF, 10),
                Events.unfenced(TestBroker.SELF, 10), Events.registered(TestBroker.OTHER, 20),
                Events.unfenced(TestBroker.OTHER, 20), Events.topic(orders, "orders"),
                Events.created(Events.partition(orders, 0, TestBroker.OTHER)),
                Events.topic(states, Topic.SHARE_GROUP_STATE_TOPIC_NAME),
                Events.created(Events.partition(states, 0, TestBroker.SELF)),
                Events.created(Events.partition(states, 1, TestBroker.SELF))), 9).after());
        store = new CoordinatedStateStore(config, shard, scheduler.clock(), images, shares.coordinators(),
                (to, version, request, _, callback) -> {
                    assertThat(to).isEqualTo(TestBroker.SELF);
                    try {
                        callback.accept(
                                broker.sendAndReceive(ApiKeys.forId(request.apiKey()), version, request));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }, () -> createdTopics++);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private <T> T resultOf(Consumer<Consumer<T>> request) {
        List<T> results = new ArrayList<>();
        shard.run(() -> request.accept(results::add));
        scheduler.runForMs(1_000, 10_000);
        assertThat(results).hasSize(1);
        return results.getFirst();
    }

    @Test
    void theLongestWriteTimeoutDoesNotExpireAtOnce() {
        NodeConfig patient = NodeConfigs.of("share.coordinator.write.timeout.ms=" + Integer.MAX_VALUE);
        List<Integer> timeoutsMs = new ArrayList<>();
        store = new CoordinatedStateStore(patient, shard, scheduler.clock(), images, shares.coordinators(),
                (_, _, _, timeoutMs, _) -> timeoutsMs.add(timeoutMs), () -> {});
        shard.run(() -> store.read(id, 3, _ -> {}));
        scheduler.runForMs(1_000, 10_000);
        assertThat(timeoutsMs).containsExactly(Integer.MAX_VALUE);
    }

    @Test
    void aStateIsStoredOnAnotherBroker() {
        assertThat(this.<Errors>resultOf(callback -> store.initialize(id, 1, ShareState.UNDECIDED, callback)))
                .isEqualTo(Errors.NONE);
        assertThat(this.<ReadResult>resultOf(callback -> store.read(id, 3, callback)))
                .isEqualTo(new ReadResult.Found(new ShareState(1, ShareState.UNDECIDED, List.of())));
        StateBatch batch = new StateBatch(12, 14, DeliveryState.AVAILABLE, 5, 1_800_000_000_000L, "why");
        assertThat(this.<Errors>resultOf(
                callback -> store.write(id, new StateUpdate(1, 3, 11, 2, List.of(batch)), callback)))
                .isEqualTo(Errors.NONE);
        assertThat(this.<ReadResult>resultOf(callback -> store.read(id, 4, callback)))
                .isEqualTo(new ReadResult.Found(new ShareState(1, 11, List.of(batch), 3, -1)));
        assertThat(this.<SummaryResult>resultOf(callback -> store.summarize(id, callback)))
                .isEqualTo(new SummaryResult.Summary(1, 4, 11, 2));
        assertThat(this.<Errors>resultOf(
                callback -> store.write(id, new StateUpdate(1, 3, 20, 0, List.of()), callback)))
                .isEqualTo(Errors.FENCED_LEADER_EPOCH);

        assertThat(this.<Errors>resultOf(callback -> store.delete(id, callback))).isEqualTo(Errors.NONE);
        assertThat(this.<ReadResult>resultOf(callback -> store.read(id, 4, callback)))
                .isEqualTo(new ReadResult.Failed(Errors.INVALID_REQUEST));
    }

    @Test
    void aRewindReachesAnotherBrokerAlsoAsAPartOfACombinedWrite() {
        this.<Errors>resultOf(callback -> store.initialize(id, 1, 100, callback));
        assertThat(this.<Errors>resultOf(callback -> {
            store.write(id, new StateUpdate(1, 3, 101, 0, List.of()), _ -> {});
            store.write(id, new StateUpdate(1, 3, 102, 0, List.of()), _ -> {});
            store.write(id, new StateUpdate(1, 3, 40, 0, List.of(), true, 7), _ -> {});
            store.write(id, new StateUpdate(1, 3, 41, 0, List.of()), callback);
        })).isEqualTo(Errors.NONE);
        assertThat(this.<ReadResult>resultOf(callback -> store.read(id, 4, callback)))
                .isEqualTo(new ReadResult.Found(new ShareState(1, 41, List.of(), 3, 7)));
    }

    @Test
    void onlyTheGroupsCoordinatorChangesWhichStatesThereAre() {
        Uuid groups = new Uuid(8, 9);
        images.set(images.get().replay(List.of(Events.topic(groups, Topic.GROUP_METADATA_TOPIC_NAME),
                Events.created(Events.partition(groups, 0, TestBroker.OTHER))), 20).after());
        List<Errors> results = new ArrayList<>();
        shard.run(() -> store.initialize(id, 1, 0, results::add));
        scheduler.runForMs(1_000, 10_000);
        assertThat(results).as("while the other broker does not know this coordinator").isEmpty();

        images.set(images.get().replay(List.of(Events.topicDeleted(groups),
                Events.topic(new Uuid(8, 10), Topic.GROUP_METADATA_TOPIC_NAME),
                Events.created(Events.partition(new Uuid(8, 10), 0, TestBroker.SELF))), 30).after());
        assertThat(this.<Errors>resultOf(callback -> store.delete(id, callback)))
                .isEqualTo(Errors.NOT_COORDINATOR);
    }

    @Test
    void theStateOfADeletedTopicCountsAsDeleted() {
        SharePartitionId gone = new SharePartitionId("crew", new Uuid(8, 8), 0);
        assertThat(this.<Errors>resultOf(callback -> store.delete(gone, callback))).isEqualTo(Errors.NONE);
        assertThat(this.<Errors>resultOf(callback -> store.initialize(gone, 1, 0, callback)))
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void theTopicOfTheCoordinatorsIsCreatedForTheFirstRequest() {
        images.set(ClusterImage.EMPTY);
        List<Errors> results = new ArrayList<>();
        shard.run(() -> store.delete(id, results::add));
        scheduler.runForMs(1_000, 10_000);
        assertThat(createdTopics).isPositive();
        assertThat(results).isEmpty();
    }
}
