package io.tidemark.common.admin.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedClock;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SearchAllowanceTest {
    private final SimulatedClock clock = new SimulatedClock();
    private final SearchAllowance allowance = new SearchAllowance(clock, Duration.ofSeconds(1));

    private boolean search(long pauseMs, long durationMs) {
        clock.advanceMs(pauseMs);
        allowance.begin();
        clock.advanceMs(durationMs);
        return allowance.charge();
    }

    @Test
    void searchesWithoutPausesShareTheLimit() {
        assertThat(IntStream.range(0, 10_000).filter(_ -> search(0, 300)).count()).isEqualTo(3);
    }

    @Test
    void pausesRestoreItUpToTheLimitUntilItIsUsedUp() {
        assertThat(IntStream.range(0, 10_000).allMatch(_ -> search(300, 300))).isTrue();
        assertThat(search(1_000_000, 1_001)).isFalse();
        assertThat(search(1_000_000, 0)).isFalse();
    }
}
