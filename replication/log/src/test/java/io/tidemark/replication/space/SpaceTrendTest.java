package io.tidemark.replication.space;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class SpaceTrendTest {
    private static final long GIB = 1L << 30;
    private static final long TOTAL = 100 * GIB;
    private static final long MINUTE_MS = TimeUnit.MINUTES.toMillis(1);

    private final SpaceTrend trend = new SpaceTrend();

    /** Samples the free space for some minutes, and returns the forecast of when 10 GiB are left, in minutes. */
    private long forecast(int minutes, LongUnaryOperator freeAtMs) {
        long free = 0;
        for (long ms = 0; ms <= minutes * MINUTE_MS; ms += 1_000) {
            free = freeAtMs.applyAsLong(ms);
            trend.add(ms, free);
        }
        long ms = trend.forecastMs(minutes * MINUTE_MS, free, free - 10 * GIB, TOTAL);
        return ms == SpaceTrend.NEVER ? -1 : Math.round((double) ms / MINUTE_MS);
    }

    @Test
    void aDiskThatFillsUpSteadilyIsForeseen() {
        assertThat(forecast(15, ms -> 65 * GIB - ms * GIB / MINUTE_MS)).isEqualTo(40);
    }

    @Test
    void aTrendCountsForFourTimesAsLongAsItHasLasted() {
        LongUnaryOperator suddenly = ms -> 40 * GIB - Math.max(0, ms - 60 * MINUTE_MS) * GIB / MINUTE_MS;
        assertThat(forecast(62, suddenly)).as("2 minutes say nothing about 28").isEqualTo(-1);
        assertThat(forecast(66, suddenly)).as("6 minutes say something about 24").isEqualTo(24);
    }

    @Test
    void aDiskThatIsNotUsedIsNeverFull() {
        assertThat(forecast(30, _ -> 11 * GIB)).isEqualTo(-1);
        assertThat(new SpaceTrend().forecastMs(0, GIB, GIB, TOTAL)).isEqualTo(SpaceTrend.NEVER);
    }

    /** Every five minutes retention frees what was written since. */
    @Test
    void whatRetentionFreesRegularlyIsNoTrend() {
        assertThat(forecast(59, ms -> 20 * GIB - ms % (5 * MINUTE_MS) * GIB / MINUTE_MS)).isEqualTo(-1);
    }

    @Test
    void aDiskThatFillsUpInSpiteOfRetentionIsForeseen() {
        LongUnaryOperator free = ms -> 40 * GIB - ms % (5 * MINUTE_MS) * GIB / MINUTE_MS
                - ms / (5 * MINUTE_MS) * 2 * GIB;
        assertThat(forecast(59, free)).isBetween(5L, 15L);
    }
}
