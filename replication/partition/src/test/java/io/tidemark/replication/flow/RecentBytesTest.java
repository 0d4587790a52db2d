package io.tidemark.replication.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecentBytesTest {
    private static final long PERIOD_MS = 500;
    private static final long BYTES_PER_MS = 4_000;

    private final RecentBytes recent = new RecentBytes(PERIOD_MS, 0);

    @ParameterizedTest
    @ValueSource(longs = {1, 70, 260, 499, 500})
    void steadyRateGivesTheSameEstimateHoweverLargeTheAdditionsAre(long gapMs) {
        for (long nowMs = gapMs; nowMs < 40 * PERIOD_MS; nowMs += gapMs) {
            recent.add(gapMs * BYTES_PER_MS, nowMs);
            if (nowMs > 10 * PERIOD_MS)
                assertThat(recent.get(nowMs)).isCloseTo(PERIOD_MS * BYTES_PER_MS, withinPercentage(1));
        }
    }

    @Test
    void bytesFadeWithinOnePeriod() {
        recent.add(1_000, 100);
        assertThat(recent.get(100 + PERIOD_MS / 2)).isEqualTo(500);
        assertThat(recent.get(100 + PERIOD_MS)).isZero();
        assertThat(recent.get(100 + 3 * PERIOD_MS)).isZero();
    }
}
