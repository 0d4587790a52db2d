package io.tidemark.testing.faults.steady;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class UsageSeriesTest {
    private static UsageSeries series(LongUnaryOperator atMinute) {
        return new UsageSeries(LongStream.range(0, 60).map(atMinute).boxed().toList());
    }

    @Test
    void aLeakOfOneDescriptorInTwoMinutesIsFound() {
        UsageSeries leaking = series(minute -> 100 + minute / 2);
        assertThat(leaking.levelsOff()).isFalse();
        assertThat(leaking).hasToString("103 / 111 / 118 / 126");
    }

    @Test
    void warmingUpAndSinglePeaksAreNoGrowth() {
        assertThat(series(minute -> minute == 59 ? 900 : Math.min(10 * minute, 150)).levelsOff()).isTrue();
    }
}
