package io.tidemark.common.admin.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CopyStatusTest {
    @Test
    void rateAndTimeLeftComeFromTheLastHalfMinute() {
        CopyMonitor.TransferRate rate = new CopyMonitor.TransferRate();
        assertThat(rate.timeFor(1)).isEmpty();
        for (int second = 0; second <= 100; second++)
            rate.add(TimeUnit.SECONDS.toNanos(second), second < 50 ? 0 : (second - 50) * 1_000L);
        assertThat(rate.perSecond()).isEqualTo(1_000);
        assertThat(rate.timeFor(5_500)).contains(Duration.ofSeconds(6));
        assertThat(new CopyStatus(3, 2_000_000, 6_000_000, 100_000, rate.timeFor(60_000), Set.of(), List.of())
                .text())
                .isEqualTo("3 partitions to go, 2.00 MB of 8.00 MB copied, 100 kB/s, 1 min left");
    }

    @Test
    void whatAMoveWaitsForIsNamedWithTheRemedy() {
        CopyStatus status = new CopyStatus(1, 0, 10, 0, new CopyMonitor.TransferRate().timeFor(10), Set.of(4),
                List.of("a-1"));
        assertThat(status.text())
                .isEqualTo("1 partition to go, 0 B of 10 B copied; waiting for broker 4, which is not "
                        + "running: start it, or end this with 'tidemark reassign cancel'");
    }
}
