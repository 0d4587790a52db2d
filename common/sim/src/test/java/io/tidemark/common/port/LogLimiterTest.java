package io.tidemark.common.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedClock;
import org.junit.jupiter.api.Test;

class LogLimiterTest {
    private static final int INTERVAL_MS = 1_000;

    private final SimulatedClock clock = new SimulatedClock();
    private final LogLimiter<String> limiter = new LogLimiter<>(clock, INTERVAL_MS, 2);

    @Test
    void aKeyIsAdmittedOncePerIntervalWithTheNumberOfItsRepeats() {
        assertThat(limiter.admit("a")).hasValue(0);
        assertThat(limiter.admit("a")).isEmpty();
        assertThat(limiter.admit("b")).hasValue(0);
        clock.advanceMs(INTERVAL_MS - 1);
        assertThat(limiter.admit("a")).isEmpty();
        clock.advanceMs(1);
        assertThat(limiter.admit("a")).hasValue(2);
        clock.advanceMs(INTERVAL_MS);
        assertThat(limiter.admit("a")).hasValue(0);
    }

    @Test
    void aNewKeyReplacesTheOneWithTheOldestLineOnceItsIntervalHasEnded() {
        limiter.admit("a");
        limiter.admit("b");
        assertThat(limiter.admit("c")).isEmpty();
        clock.advanceMs(INTERVAL_MS);
        assertThat(limiter.admit("a")).isPresent();
        assertThat(limiter.admit("c")).isPresent();
        assertThat(limiter.admit("b")).isEmpty();
    }

    @Test
    void theOverflowIsReportedOncePerInterval() {
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < 5; i++)
                limiter.admit(round + "-" + i);
            assertThat(limiter.takeOverflow()).isZero();
            clock.advanceMs(INTERVAL_MS);
            assertThat(limiter.takeOverflow()).isEqualTo(3);
        }
    }
}
