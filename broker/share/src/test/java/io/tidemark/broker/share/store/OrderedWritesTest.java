package io.tidemark.broker.share.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.share.DeliveryState;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.StateBatch;
import io.tidemark.broker.share.StateUpdate;
import io.tidemark.broker.share.state.StateRequest;
import io.tidemark.sim.LevelCost;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class OrderedWritesTest {
    private static final SharePartitionId ID = new SharePartitionId("a", new Uuid(1, 1), 0);
    private static final SharePartitionId OTHER = new SharePartitionId("a", new Uuid(1, 1), 1);

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("writes");
    private final PlayedCoordinators coordinators = new PlayedCoordinators();
    private final OrderedWrites writes = new OrderedWrites(new CoordinatorCalls<>(shard, scheduler.clock(),
            coordinators, StateMessages.WRITE, (_, _) -> false));
    private final List<String> results = new ArrayList<>();

    private static StateUpdate update(int leaderEpoch, long start, int count, StateBatch... batches) {
        return new StateUpdate(1, leaderEpoch, start, count, List.of(batches));
    }

    private static StateBatch batch(long first, long last, DeliveryState state) {
        return new StateBatch(first, last, state, 1);
    }

    private void write(SharePartitionId partition, StateUpdate update) {
        shard.run(() -> writes.write(partition, update,
                error -> results.add(update.startOffset() + " " + error)));
    }

    private PlayedCoordinators.Message next() {
        scheduler.runForMs(CoordinatorCalls.RETRY_MS, 1_000);
        return coordinators.next();
    }

    @Test
    void writesThatWaitForAnEarlierOneBecomeOne() {
        write(ID, update(1, 10, 3, batch(11, 13, DeliveryState.ACKNOWLEDGED)));
        PlayedCoordinators.Message first = next();
        write(ID, update(1, 14, 0, batch(14, 19, DeliveryState.AVAILABLE)));
        write(ID, update(1, 16, 1, batch(14, 17, DeliveryState.ACKNOWLEDGED)));
        write(OTHER, update(1, 5, 0));
        shard.run(() -> first.respond(Errors.NONE));

        PlayedCoordinators.Message second = next();
        assertThat(second.requests).hasSize(2).anySatisfy(request -> assertThat(request)
                .isEqualTo(new StateRequest.Write(ID, update(1, 16, 1,
                        batch(16, 17, DeliveryState.ACKNOWLEDGED), batch(18, 19, DeliveryState.AVAILABLE)))));
        shard.run(() -> second.respond(Errors.FENCED_STATE_EPOCH));
        assertThat(results).startsWith("10 NONE").containsExactlyInAnyOrder("10 NONE",
                "14 FENCED_STATE_EPOCH",
                "16 FENCED_STATE_EPOCH", "5 FENCED_STATE_EPOCH");
    }

    @Test
    void aWriteWaitsUntilTheOneBeforeIsNotRepeatedAnyMore() {
        write(ID, update(1, 10, 0));
        write(ID, update(1, 20, 0));
        for (int attempt = 0; attempt < 3; attempt++) {
            PlayedCoordinators.Message message = next();
            assertThat(message.requests).singleElement()
                    .isEqualTo(new StateRequest.Write(ID, update(1, 10, 0)));
            shard.run(message::lose);
        }
        coordinators.brokers.clear();
        scheduler.runForMs(CoordinatorCalls.MAX_RETRY_MS, 10_000);
        assertThat(results).containsExactly("10 COORDINATOR_NOT_AVAILABLE");
        coordinators.brokers.put('a', 1);
        PlayedCoordinators.Message later = next();
        assertThat(later.requests).singleElement().isEqualTo(new StateRequest.Write(ID, update(1, 20, 0)));
    }

    @Test
    void writesOfDifferentLeadersStayApart() {
        write(ID, update(1, 10, 0));
        PlayedCoordinators.Message first = next();
        write(ID, update(1, 11, 0));
        write(ID, update(2, 12, 0));
        shard.run(() -> first.respond(Errors.NONE));
        PlayedCoordinators.Message second = next();
        shard.run(() -> second.respond(Errors.FENCED_LEADER_EPOCH));
        PlayedCoordinators.Message third = next();
        shard.run(() -> third.respond(Errors.NONE));
        assertThat(results).containsExactly("10 NONE", "11 FENCED_LEADER_EPOCH", "12 NONE");
    }

    @LevelCost.Check
    void theCostOfAWaitingWriteStaysLevel() {
        shard.run(() -> LevelCost.require(OrderedWrites.MAX_WAITING,
                i -> writes.write(ID, update(1, i, 0), _ -> {})));
    }
}
