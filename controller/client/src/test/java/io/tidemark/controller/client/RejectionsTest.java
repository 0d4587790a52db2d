package io.tidemark.controller.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.ControllerCalls;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RejectionsTest {
    private static final long TIMEOUT_MS = 60_000;
    private static final Outcome<Message> REFUSED = new Outcome.Answered<>(HelloResponse.newBuilder()
            .setStatus(CallStatus.REFUSED).setRefusal("User:other may not\nClusterAction.").build());
    private static final Outcome<Message> ACCEPTED = new Outcome.Answered<>(
            HelloResponse.newBuilder().setStatus(CallStatus.ANSWERED).build());
    private static final Outcome<Message> NO_TLS = new Outcome.NotDone<>(ControllerCalls.HANDSHAKE_FAILED,
            "the TLS handshake failed");
    private static final Outcome<Message> UNREACHABLE = new Outcome.NotDone<>("the name c1 does not resolve");

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("broker");
    private final Rejections rejections = new Rejections(shard, 3, TIMEOUT_MS);

    private Optional<String> onOutcome(int controller, Outcome<Message> outcome) {
        List<Optional<String>> result = new ArrayList<>();
        shard.execute(() -> result.add(rejections.onOutcome(controller, outcome)));
        scheduler.runForMs(1, 100);
        return result.getFirst();
    }

    @Test
    void aNodeThatAMajorityRefusesGivesUpAtOnceAndSaysWhy() {
        assertThat(onOutcome(1, REFUSED)).isEmpty();
        assertThat(onOutcome(1, REFUSED)).isEmpty();
        assertThat(onOutcome(2, REFUSED))
                .contains("The controllers rejected this node: User:other may not?ClusterAction.");
    }

    @Test
    void aNodeWhoseHandshakesFailGivesUpAfterTheTimeout() {
        assertThat(onOutcome(1, NO_TLS)).isEmpty();
        assertThat(onOutcome(2, NO_TLS)).isEmpty();
        scheduler.runForMs(TIMEOUT_MS + 1, 100);

        assertThat(onOutcome(3, UNREACHABLE)).isEmpty();
        assertThat(onOutcome(1, NO_TLS).orElseThrow()).contains("the TLS handshake failed");
    }

    @Test
    void aNodeThatOneControllerAcceptsGoesOnAsking() {
        assertThat(onOutcome(1, NO_TLS)).isEmpty();
        assertThat(onOutcome(2, ACCEPTED)).isEmpty();
        scheduler.runForMs(TIMEOUT_MS + 1, 100);

        assertThat(onOutcome(1, NO_TLS)).isEmpty();
    }

    @Test
    void controllersThatCannotBeReachedAreWaitedFor() {
        assertThat(onOutcome(1, UNREACHABLE)).isEmpty();
        scheduler.runForMs(10 * TIMEOUT_MS, 100);

        assertThat(onOutcome(1, UNREACHABLE)).isEmpty();
        assertThat(rejections.errors()).containsExactly("the name c1 does not resolve");
    }
}
