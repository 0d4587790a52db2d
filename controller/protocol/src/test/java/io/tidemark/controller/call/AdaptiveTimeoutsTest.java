package io.tidemark.controller.call;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.tidemark.common.task.Outcome;
import io.tidemark.sim.SimulatedClock;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AdaptiveTimeoutsTest {
    private static final Outcome<Message> TIMED_OUT = new Outcome.Unknown<>("no response");

    private final SimulatedClock clock = new SimulatedClock();
    private final SilentControllers controllers = new SilentControllers();
    private int congestionMs;
    private final AdaptiveTimeouts calls = new AdaptiveTimeouts(controllers, clock, () -> congestionMs);

    /** Each call takes its whole timeout. */
    private final class SilentControllers implements ControllerCalls {
        Outcome<Message> outcome = TIMED_OUT;

        @Override
        public void call(int nodeId, Message request, long timeoutMs, Consumer<Outcome<Message>> callback) {
            clock.advanceMs(timeoutMs);
            callback.accept(outcome);
        }

        @Override
        public void disconnect(int nodeId) {}
    }

    private long waitedMs(int controller, long timeoutMs) {
        long sentMs = clock.monotonicMs();
        calls.call(controller, HelloRequest.getDefaultInstance(), timeoutMs, _ -> {});
        return clock.monotonicMs() - sentMs;
    }

    @Test
    void timeoutsGrowUpToTheirBoundAndThenFade() {
        assertThat(LongStream.generate(() -> waitedMs(1, 400)).limit(5)).containsExactly(400L, 1_200L, 2_800L,
                (long) AdaptiveTimeouts.MAX_TIMEOUT_MS, (long) AdaptiveTimeouts.MAX_TIMEOUT_MS);
        assertThat(waitedMs(2, 400)).as("another controller").isEqualTo(400);
        clock.advanceMs(13L * AdaptiveTimeouts.HALF_LIFE_MS);
        assertThat(waitedMs(1, 400)).isEqualTo(400);
    }

    @Test
    void congestionExtendsShortCallsAndPullsButNoTimeoutOfAClient() {
        congestionMs = 7_500;
        assertThat(waitedMs(1, 1_000)).isEqualTo(8_500);
        assertThat(waitedMs(1, 30_000)).isEqualTo(30_000);

        long sentMs = clock.monotonicMs();
        calls.call(1, PullRequest.getDefaultInstance(), 2_000, _ -> {});
        assertThat(clock.monotonicMs() - sentMs).isEqualTo(9_500);
    }

    @Test
    void longPollsAndCallsThatWereNotSentExtendNothing() {
        assertThat(waitedMs(1, 9_000)).isEqualTo(9_000);
        controllers.outcome = new Outcome.NotDone<>("unreachable");
        assertThat(waitedMs(1, 400)).isEqualTo(400);
        assertThat(waitedMs(1, 400)).isEqualTo(400);
    }
}
