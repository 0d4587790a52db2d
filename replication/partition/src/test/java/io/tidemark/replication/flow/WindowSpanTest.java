package io.tidemark.replication.flow;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WindowSpanTest {
    private static final long FULL_MS = 500;
    private static final long SHORTEST_MS = FULL_MS / WindowSpan.SHORTEST_ONE_IN;
    private static final long BYTES = 1_000_000;

    private final WindowSpan span = new WindowSpan(FULL_MS);
    private long nowMs;

    @BeforeEach
    void contend() {
        span.markContended(nowMs);
        span.replicated(BYTES, nowMs);
    }

    /** Ends a period with a backlog, and returns the new span. */
    private long afterPeriod(long bytes, long neededMs) {
        nowMs += WindowSpan.PERIOD_MS;
        span.markBacklog(neededMs);
        span.replicated(bytes, nowMs);
        return span.scale(FULL_MS, nowMs);
    }

    @Test
    void isAsShortAsTheFollowersAllow() {
        assertThat(afterPeriod(BYTES, 0)).isEqualTo(SHORTEST_MS);
        assertThat(afterPeriod(BYTES, 180)).isEqualTo(180);
        assertThat(afterPeriod(BYTES, Long.MAX_VALUE)).isEqualTo(FULL_MS);
    }

    @Test
    void growsIfTheRateFallsAndShrinksGraduallyAfterThat() {
        afterPeriod(BYTES, 0);
        assertThat(afterPeriod(BYTES / 2, 0)).isEqualTo(4 * SHORTEST_MS);
        assertThat(afterPeriod(BYTES, 0)).isBetween(2 * SHORTEST_MS, 3 * SHORTEST_MS);
    }

    @Test
    void isFullAgainWithoutCompetingWrites() {
        while (nowMs < WindowSpan.CONTENTION_MS - WindowSpan.PERIOD_MS)
            assertThat(afterPeriod(BYTES, 0)).isEqualTo(SHORTEST_MS);
        assertThat(afterPeriod(BYTES, 0)).isEqualTo(FULL_MS);
    }

    @Test
    void isFullAgainAfterAPeriodWithoutABacklog() {
        afterPeriod(BYTES, 0);
        nowMs += WindowSpan.PERIOD_MS;
        span.replicated(BYTES, nowMs);
        assertThat(span.scale(FULL_MS, nowMs)).isEqualTo(FULL_MS);
    }

    @Test
    void isFullAgainAfterAPause() {
        afterPeriod(BYTES, 0);
        nowMs += WindowSpan.MAX_PERIOD_MS;
        assertThat(afterPeriod(10 * BYTES, 0)).isEqualTo(FULL_MS);
    }
}
