package io.tidemark.common.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LatencyHistogramTest {
    private final LatencyHistogram times = new LatencyHistogram();

    @Test
    void quantilesAreExactToASixteenth() {
        for (int ms = 1; ms <= 10_000; ms++)
            times.add(TimeUnit.MILLISECONDS.toNanos(ms));

        for (double part : new double[] {0.001, 0.5, 0.99, 0.999, 1})
            assertThat(times.quantileMs(part)).isCloseTo(10_000 * part, within(10_000 * part / 16));
        assertThat(times.count()).isEqualTo(10_000);
    }

    @Test
    void everyDurationHasAPlace() {
        for (long nanos : new long[] {Long.MIN_VALUE, -1, 0, 1, 15_999, 16_000, 31_999, 32_000,
            Long.MAX_VALUE})
            times.add(nanos);

        assertThat(times.count()).isEqualTo(9);
        assertThat(times.quantileMs(0.1)).isEqualTo(0.001);
        assertThat(times.quantileMs(1)).isGreaterThan(7_200_000.0);
    }

    @Test
    void onlyWhatIsNewCountsSinceACopy() {
        times.add(TimeUnit.SECONDS.toNanos(5));
        LatencyHistogram earlier = times.copy();
        assertThat(times.since(earlier).quantileMs(0.5)).isZero();
        times.add(TimeUnit.MILLISECONDS.toNanos(2));

        assertThat(times.since(earlier).quantileMs(1)).isCloseTo(2, within(0.2));
    }

    @Test
    void severalReadersDoNotShortenTheTimeThatIsDescribed() {
        RecentValues<Integer> values = new RecentValues<>(0, 0);
        for (int second = 1; second <= 300; second++) {
            RecentValues.Timed<Integer> earlier = values.exchange(TimeUnit.SECONDS.toNanos(second), second);
            assertThat(earlier.secondsUntil(TimeUnit.SECONDS.toNanos(second)))
                    .isBetween(Math.min(30, second) * 1.0, 60.0);
            assertThat(earlier.value()).isEqualTo((int) TimeUnit.NANOSECONDS.toSeconds(earlier.nanos()));
        }
    }
}
