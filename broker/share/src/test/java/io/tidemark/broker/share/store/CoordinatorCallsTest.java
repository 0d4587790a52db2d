package io.tidemark.broker.share.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.state.GroupLeadership;
import io.tidemark.broker.share.state.StateRequest;
import io.tidemark.sim.LevelCost;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class CoordinatorCallsTest {
    private static final long MAX_STEPS = 1_000_000;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("calls");
    private final PlayedCoordinators coordinators = new PlayedCoordinators();
    private final CoordinatorCalls<Errors> calls = new CoordinatorCalls<>(shard, scheduler.clock(),
            coordinators,
            StateMessages.DELETE, (_, error) -> error == Errors.UNKNOWN_TOPIC_OR_PARTITION);
    private final List<String> results = new ArrayList<>();

    private void submit(String groupId, int partition) {
        SharePartitionId id = new SharePartitionId(groupId, new Uuid(1, 1), partition);
        shard.run(() -> calls.submit(new StateRequest.Delete(id, GroupLeadership.UNKNOWN),
                error -> results.add(groupId + partition + " " + error)));
    }

    private void passMs(long ms) {
        scheduler.runForMs(ms, MAX_STEPS);
    }

    private PlayedCoordinators.Message next() {
        passMs(0);
        return coordinators.next();
    }

    private void respond(PlayedCoordinators.Message message, Object result) {
        shard.run(() -> message.respond(result));
    }

    @Test
    void callsThatComeWhileAMessageIsOnItsWayGoTogetherInTheNextOne() {
        submit("a", 0);
        PlayedCoordinators.Message first = next();
        for (int i = 1; i <= 3; i++)
            submit("a", i);
        passMs(10);
        assertThat(coordinators.sent).isEmpty();

        respond(first, Errors.NONE);
        PlayedCoordinators.Message second = next();
        assertThat(second.requests).hasSize(3);
        shard.run(() -> second.respond(List.of(Errors.NONE, Errors.FENCED_STATE_EPOCH, Errors.NONE)));
        assertThat(results).containsExactly("a0 NONE", "a1 NONE", "a2 FENCED_STATE_EPOCH", "a3 NONE");
    }

    @Test
    void eachGroupAndEachBrokerHasMessagesOfItsOwn() {
        submit("a", 0);
        submit("also", 0);
        submit("b", 0);
        passMs(0);
        assertThat(coordinators.sent).extracting(each -> each.broker + each.groupId)
                .containsExactlyInAnyOrder("1a", "1also", "2b");
    }

    @Test
    void aMessageHasOneCallForEachSharePartition() {
        for (int partition : List.of(0, 1, 0, 2))
            submit("a", partition);
        PlayedCoordinators.Message first = next();
        assertThat(first.requests).hasSize(2);
        respond(first, Errors.NONE);
        assertThat(next().requests).hasSize(2);
    }

    @Test
    void aLargeNumberOfCallsIsSentInSeveralMessages() {
        int calls = 2 * CoordinatorCalls.MAX_IN_MESSAGE + 1;
        for (int i = 0; i < calls; i++)
            submit("a", i);
        for (int size : List.of(CoordinatorCalls.MAX_IN_MESSAGE, CoordinatorCalls.MAX_IN_MESSAGE, 1)) {
            PlayedCoordinators.Message message = next();
            assertThat(message.requests).hasSize(size);
            respond(message, Errors.NONE);
        }
        assertThat(results).hasSize(calls);
    }

    @Test
    void aCallIsRepeatedWhileItsCoordinatorMoves() {
        submit("a", 0);
        respond(next(), Errors.NOT_COORDINATOR);
        coordinators.brokers.remove('a');
        passMs(1_000);
        assertThat(coordinators.sent).isEmpty();
        coordinators.brokers.put('a', 2);
        passMs(CoordinatorCalls.RETRY_MS);
        PlayedCoordinators.Message repeated = next();
        assertThat(repeated.broker).isEqualTo(2);
        respond(repeated, Errors.COORDINATOR_LOAD_IN_PROGRESS);
        passMs(CoordinatorCalls.RETRY_MS);
        respond(next(), Errors.UNKNOWN_TOPIC_OR_PARTITION);
        passMs(CoordinatorCalls.RETRY_MS);
        assertThat(results).isEmpty();
        respond(next(), Errors.NONE);
        assertThat(results).containsExactly("a0 NONE");
    }

    @Test
    void callsBehindAMessageWithoutAResponseLookForTheirCoordinatorAgain() {
        submit("a", 0);
        PlayedCoordinators.Message first = next();
        submit("a", 1);
        coordinators.brokers.put('a', 2);
        shard.run(first::lose);
        passMs(CoordinatorCalls.RETRY_MS);
        PlayedCoordinators.Message second = next();
        assertThat(second.broker).isEqualTo(2);
        assertThat(second.requests).hasSize(2);
    }

    @Test
    void aCallFailsWhenThereIsNoCoordinatorForLong() {
        coordinators.brokers.clear();
        submit("a", 0);
        passMs(CoordinatorCalls.MAX_RETRY_MS - 100);
        assertThat(results).isEmpty();
        passMs(200);
        assertThat(results).containsExactly("a0 COORDINATOR_NOT_AVAILABLE");
    }

    @Test
    void tooManyCallsFailAtOnce() {
        coordinators.brokers.clear();
        shard.run(() -> {
            SharePartitionId id = new SharePartitionId("a", new Uuid(1, 1), 0);
            for (int i = 0; i < CoordinatorCalls.MAX_PENDING; i++)
                calls.submit(new StateRequest.Delete(id, GroupLeadership.UNKNOWN), _ -> {});
        });
        submit("a", 1);
        assertThat(results).containsExactly("a1 COORDINATOR_NOT_AVAILABLE");
    }

    @LevelCost.Check
    void theCostOfAPendingCallStaysLevel() {
        StateRequest.Delete call = new StateRequest.Delete(new SharePartitionId("a", new Uuid(1, 1), 0),
                GroupLeadership.UNKNOWN);
        shard.run(() -> LevelCost.require(CoordinatorCalls.MAX_PENDING, _ -> calls.submit(call, _ -> {})));
    }
}
