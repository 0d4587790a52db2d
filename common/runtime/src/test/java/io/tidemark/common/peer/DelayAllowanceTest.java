package io.tidemark.common.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.Clock;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DelayAllowanceTest {
    private static final int MAX_MS = 4_000;
    private static final int HALF_LIFE_MS = 10_000;

    private long nowMs;

    private final Clock clock = new Clock() {
        @Override
        public long wallMs() {
            return nowMs;
        }

        @Override
        public long monotonicNanos() {
            return TimeUnit.MILLISECONDS.toNanos(nowMs);
        }
    };

    private final DelayAllowance allowance = new DelayAllowance(clock, MAX_MS, HALF_LIFE_MS);

    @Test
    void itRisesAtOnceAndHalvesWithEachHalfLife() {
        assertThat(allowance.allowanceMs()).isZero();
        allowance.observe(400);
        assertThat(allowance.allowanceMs()).isEqualTo(800);
        nowMs += HALF_LIFE_MS;
        assertThat(allowance.allowanceMs()).isEqualTo(400);
        nowMs += 10 * HALF_LIFE_MS;
        assertThat(allowance.allowanceMs()).isZero();
    }

    @Test
    void aShorterDelayCountsOnlyOnceTheAllowanceHasDecayedBelowIt() {
        allowance.observe(400);
        allowance.observe(300);
        assertThat(allowance.allowanceMs()).isEqualTo(800);
        nowMs += HALF_LIFE_MS;
        allowance.observe(300);
        assertThat(allowance.allowanceMs()).isEqualTo(600);
    }

    @Test
    void itStaysWithinItsBounds() {
        allowance.observe(Long.MIN_VALUE);
        assertThat(allowance.allowanceMs()).isZero();
        allowance.observe(Long.MAX_VALUE);
        assertThat(allowance.allowanceMs()).isEqualTo(MAX_MS);
    }
}
