package io.tidemark.cli.verify.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.Clock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PacingTest {
    private long nowNanos;
    private final Pacing pacing = new Pacing(10, new Clock() {
        @Override
        public long wallMs() {
            return 0;
        }

        @Override
        public long monotonicNanos() {
            return nowNanos;
        }
    });

    @Test
    void theRateHoldsForRecordsThatCameTogether() {
        assertThat(pacing.reserve(20)).isZero();
        assertThat(pacing.reserve(1)).isEqualTo(Duration.ofSeconds(2));
        assertThat(pacing.reserve(1)).isEqualTo(Duration.ofMillis(2_100));
    }

    @Test
    void aClientThatWasBlockedDoesNotCatchUp() {
        assertThat(pacing.reserve(1)).isZero();
        nowNanos = Duration.ofMinutes(1).toNanos();
        assertThat(pacing.reserve(1)).isZero();
        assertThat(pacing.reserve(1)).isEqualTo(Duration.ofMillis(100));
    }
}
