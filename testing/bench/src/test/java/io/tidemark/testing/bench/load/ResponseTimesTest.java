package io.tidemark.testing.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class ResponseTimesTest {
    private static final long MS = 1_000_000;

    @Test
    void aPauseIsChargedToEveryRequestThatWasDueDuringIt() {
        ResponseTimes times = new ResponseTimes(Instant.EPOCH);
        for (long due = 0; due < 2_000 * MS; due += MS)
            times.add(due, due >= 1_500 * MS && due < 1_600 * MS ? 1_601 * MS : due + MS);

        assertThat(times.percentileMs(50)).isCloseTo(1, withinPercentage(1));
        assertThat(times.percentileMs(99)).isCloseTo(81, withinPercentage(1));
        assertThat(times.slowest(1))
                .containsExactly(new ResponseTimes.Slowest(Instant.ofEpochMilli(1_500), 101));
    }

    @Test
    void theBareClusterAnswersTheGenerator() throws Exception {
        ProduceLoad load = ProduceLoad.batches(1_024, 16 << 10, 2).atRequestsPerS(1_000).upToMegabytes(1);

        assertThat(BareCluster.time(load, 3).percentileMs(0)).isPositive();
    }
}
