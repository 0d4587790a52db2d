package io.tidemark.replication.throttle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class BackgroundCopyThrottleTest {
    private long rate = 1_000;
    private final BackgroundCopyThrottle throttle = new BackgroundCopyThrottle(2, () -> rate, 0);

    private long waitAt(long ms) {
        return throttle.waitMs(TimeUnit.MILLISECONDS.toNanos(ms));
    }

    @Test
    void longTermThroughputIsTheRate() {
        long copied = 0;
        for (long ms = 0; ms < 100_000;) {
            long wait = waitAt(ms);
            if (wait > 0) {
                ms += wait;
                continue;
            }
            throttle.copied(700);
            copied += 700;
        }
        assertThat(copied).isBetween(99_000L, 101_000L);
    }

    @Test
    void unusedBytesAreSavedForOneSecondOnly() {
        assertThat(waitAt(1_000_000)).isZero();
        throttle.copied(1_500);
        assertThat(waitAt(1_000_000)).isBetween(500L, 501L);
    }

    @Test
    void rateOfZeroStopsCopiesUntilItIsRaised() {
        rate = 0;
        assertThat(waitAt(50_000)).isEqualTo(BackgroundCopyThrottle.MAX_WAIT_MS);
        rate = 10;
        assertThat(waitAt(51_000)).isZero();
        rate = Long.MAX_VALUE;
        throttle.copied(Integer.MAX_VALUE);
        assertThat(waitAt(51_000)).isZero();
    }

    @Test
    void numberOfConcurrentCopiesIsLimited() {
        assertThat(throttle.tryAcquire()).isTrue();
        assertThat(throttle.tryAcquire()).isTrue();
        assertThat(throttle.tryAcquire()).isFalse();
        throttle.release();
        assertThat(throttle.tryAcquire()).isTrue();
    }
}
