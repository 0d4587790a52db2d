package io.tidemark.controller.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.ControllerCalls;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ActiveControllerSearchTest {
    private static final int SERVER = BootstrapSearch.numbers(1).getFirst();

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("broker");
    private final List<HelloResponse> answered = new ArrayList<>();

    /** Only the bootstrap server responds. */
    private final class MovedVoters implements ControllerCalls, ActiveControllerSearch.VoterHandshake {
        @Override
        public void call(int nodeId, Message request, long timeoutMs, Consumer<Outcome<Message>> callback) {
            shard.execute(() -> callback.accept(nodeId == SERVER
                    ? new Outcome.Answered<>(
                            HelloResponse.newBuilder().setStatus(CallStatus.ANSWERED).build())
                    : new Outcome.NotDone<>("refused")));
        }

        @Override
        public void disconnect(int nodeId) {}

        @Override
        public HelloRequest hello() {
            return HelloRequest.getDefaultInstance();
        }

        @Override
        public void onAnswered(HelloResponse response) {
            answered.add(response);
        }

        @Override
        public void onRefused(int refusing, int voters, String refusal) {
            throw new AssertionError(refusal);
        }
    }

    @Test
    void aSearchThatOutlastsAnElectionAsksTheBootstrapServersForTheVoters() {
        MovedVoters voters = new MovedVoters();
        ActiveControllerSearch search = new ActiveControllerSearch(shard, voters, SystemRandomness.INSTANCE,
                voters,
                (_, _) -> {});
        search.voters(Set.of(1, 2, 3));
        search.bootstrapServers(List.of(SERVER));
        shard.execute(search::begin);

        scheduler.runForMs(1_000, 10_000);
        assertThat(answered).isEmpty();

        scheduler.runForMs(2_000, 10_000);
        assertThat(answered).isNotEmpty();
    }
}
