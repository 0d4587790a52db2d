package io.tidemark.common.balance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CopyRateControlTest {
    private static final long MEGABYTE = 1_000_000;
    private static final long NORMAL = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long SLOW = 4 * NORMAL;

    private final CopyRateControl control = new CopyRateControl(100 * MEGABYTE, NORMAL);

    /** Observes a latency some times while everything that the limit permits is copied. */
    private void observe(long latencyNanos, int times) {
        for (int i = 0; i < times; i++)
            control.observe(latencyNanos, false, control.bytesPerSecond());
    }

    @Test
    void theRateGrowsToTheHighestWhileBrokersAnswerAsQuicklyAsBefore() {
        assertThat(control.bytesPerSecond()).isEqualTo(CopyRateControl.FIRST);
        observe(NORMAL, 1);
        assertThat(control.bytesPerSecond()).isEqualTo(13 * MEGABYTE);
        observe(NORMAL, 20);
        assertThat(control.bytesPerSecond()).isEqualTo(100 * MEGABYTE);
    }

    @Test
    void theRateIsHalvedWhenBrokersAnswerSlowly() {
        observe(NORMAL, 20);
        observe(SLOW, 1);
        assertThat(control.bytesPerSecond()).isEqualTo(50 * MEGABYTE);
    }

    @Test
    void theRateIsHalvedWhenAReplicaFallsOutOfSync() {
        control.observe(NORMAL, true, CopyRateControl.FIRST);
        assertThat(control.bytesPerSecond()).isEqualTo(CopyRateControl.FIRST / 2);
    }

    @Test
    void theLimitStaysNearWhatIsCopiedSoThatLoweringItHasAnEffect() {
        for (int i = 0; i < 20; i++)
            control.observe(NORMAL, false, 12 * MEGABYTE);
        assertThat(control.bytesPerSecond()).isEqualTo(24 * MEGABYTE);
        control.observe(SLOW, false, 12 * MEGABYTE);
        assertThat(control.bytesPerSecond()).isEqualTo(6 * MEGABYTE);
    }

    @Test
    void slownessThatRemainsAtTheLowestRateIsNotBlamedOnCopying() {
        observe(SLOW, 3);
        assertThat(control.bytesPerSecond()).isEqualTo(CopyRateControl.LEAST);
        observe(SLOW, 20);
        assertThat(control.bytesPerSecond()).isEqualTo(100 * MEGABYTE);
    }

    @Test
    void aLowLimitOfTheOperatorHolds() {
        CopyRateControl limited = new CopyRateControl(MEGABYTE, NORMAL);
        assertThat(limited.bytesPerSecond()).isEqualTo(MEGABYTE);
        limited.observe(SLOW, true, MEGABYTE);
        limited.observe(NORMAL, false, MEGABYTE);
        assertThat(limited.bytesPerSecond()).isEqualTo(MEGABYTE);
    }
}
