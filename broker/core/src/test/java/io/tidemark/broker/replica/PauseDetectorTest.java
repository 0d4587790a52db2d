package io.tidemark.broker.replica;

import static io.tidemark.broker.replica.PauseDetector.MIN_PAUSE_MS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PauseDetectorTest {
    private static final long WITHIN_MS = 500;

    private final PauseDetector pauses = new PauseDetector();

    @Test
    void theStartIsNoPause() {
        assertThat(pauses.wasPaused(WITHIN_MS, 60_000)).isFalse();
        pauses.reportRunning(60_000);
        assertThat(pauses.wasPaused(WITHIN_MS, 60_000)).isFalse();
    }

    @Test
    void aPauseShowsBeforeTheTimerFiresAgain() {
        pauses.reportRunning(0);
        assertThat(pauses.wasPaused(WITHIN_MS, MIN_PAUSE_MS - 1)).isFalse();
        assertThat(pauses.wasPaused(WITHIN_MS, MIN_PAUSE_MS)).isTrue();
    }

    @Test
    void thePeriodCountsFromTheEndOfAPause() {
        pauses.reportRunning(0);
        pauses.reportRunning(60_000);
        pauses.reportRunning(60_250);
        assertThat(pauses.wasPaused(WITHIN_MS, 60_000 + WITHIN_MS)).isTrue();
        assertThat(pauses.wasPaused(WITHIN_MS, 60_001 + WITHIN_MS)).isFalse();
    }
}
