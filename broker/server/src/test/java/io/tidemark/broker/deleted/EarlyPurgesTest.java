package io.tidemark.broker.deleted;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.Forwarding;
import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.budget.MemoryBudgets;
import io.tidemark.common.budget.StateKind;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.KeptTopic;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.status.DeletedTopicsRequest;
import io.tidemark.common.status.DeletedTopicsResponse;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.task.Outcome;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EarlyPurgesTest {
    @Test
    void onlyTheOldestTopicsThatMakeRoomArePurgedAndNoMoreThanNecessary() {
        ClusterImage image = ClusterImage.EMPTY;
        for (int i = 1; i <= 4; i++)
            image = image.replay(Events.topic(id(i), "t" + i)).replay(Events.topicKept(id(i), i));
        Map<Uuid, Long> sizes = Map.of(id(2), 10L, id(3), 10L, id(4), 10L);

        assertThat(EarlyPurges.oldest(image.deletions(), sizes, 0)).isEmpty();
        assertThat(EarlyPurges.oldest(image.deletions(), sizes, 11)).map(KeptTopic::name)
                .containsExactly("t2", "t3");
        assertThat(EarlyPurges.oldest(image.replay(Events.topicPurged(id(2), 5)).deletions(), sizes, 10))
                .as("while a purged topic is being removed").isEmpty();
    }

    @Test
    void aNearlyFullShareBudgetPurgesOneTopicWithStatesAtATime(@TempDir Path root) throws Exception {
        SimulatedScheduler scheduler = new SimulatedScheduler(1);
        SimulatedShard shard = scheduler.shard("metadata");
        MetadataCache images = new MetadataCache(NodeConfigs.of(), null);
        for (int i = 1; i <= 4; i++)
            images.set(images.get().replay(Events.topic(id(i), "t" + i)).replay(Events.topicKept(id(i), i)));
        MemoryBudgets budgets = new MemoryBudgets(_ -> 100);
        Set<Uuid> withStates = new HashSet<>(Set.of(id(2), id(3), id(4)));
        LongFunction<Set<Uuid>> purgedAfterAdding = bytes -> {
            budgets.of(StateKind.SHARES).add(bytes);
            scheduler.runForMs(10_000, 100_000);
            return images.get().deletions().purged().keySet();
        };
        List<BrokerContext> simulated = new ArrayList<>();
        try (TestBroker broker = new TestBroker(root, it -> {
            simulated.add(
                    new BrokerContext(it.config(), scheduler.clock(), it.randomness(), shard, shard, images,
                            it.replicas(), it.readings(), new PurgingController(images), it.topics(),
                            it.authorization(),
                            it.peers(), budgets));
            return List.of();
        })) {
            new EarlyPurges(simulated.getFirst(), broker.store, OsDisk.INSTANCE,
                    Map.of(StateKind.SHARES, done -> done.accept(withStates.stream()))).checkIn(0);
            assertThat(purgedAfterAdding.apply(79)).isEmpty();
            assertThat(purgedAfterAdding.apply(20)).as("until its states are deleted").containsOnly(id(2));
            withStates.remove(id(2));
            assertThat(purgedAfterAdding.apply(-10)).containsOnly(id(2), id(3));
            withStates.remove(id(3));
            assertThat(purgedAfterAdding.apply(-10)).containsOnly(id(2), id(3));
        }
    }

    private record PurgingController(MetadataCache images) implements Forwarding {
        @Override
        public void forward(ApiKeys key, short version, ApiMessage body, String principal, long timeoutMs,
                Consumer<Outcome<ApiMessage>> done) {
            throw new AssertionError(key + " was forwarded");
        }

        @Override
        public void changeDeletedTopic(DeletedTopicsRequest request, AuditActor actor,
                Consumer<DeletedTopicsResponse> done) {
            images.set(images.get().replay(Events.topicPurged(UuidValues.toUuid(request.getTopicId()), 9)));
            done.accept(DeletedTopicsResponse.getDefaultInstance());
        }
    }

    private static Uuid id(int number) {
        return new Uuid(1, -number);
    }
}
