package io.tidemark.common.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.Clock;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HeavyLoadDetectorTest implements Clock {
    private final HeavyLoadDetector load = new HeavyLoadDetector(this);
    private long nowMs;

    @Override
    public long wallMs() {
        return nowMs;
    }

    @Override
    public long monotonicNanos() {
        return TimeUnit.MILLISECONDS.toNanos(nowMs);
    }

    @Test
    void aModerateLoadDoesNotAddUp() {
        for (; nowMs < 60_000; nowMs += HeavyLoadDetector.PERIOD_MS) {
            load.written(HeavyLoadDetector.HEAVY_BYTES - 1);
            assertThat(load.isHeavy()).isFalse();
        }
    }

    @Test
    void aHeavyLoadIsRememberedWhileItPauses() {
        load.written(HeavyLoadDetector.HEAVY_BYTES / 2);
        load.written(HeavyLoadDetector.HEAVY_BYTES / 2);
        nowMs += HeavyLoadDetector.MEMORY_MS - 1;
        assertThat(load.isHeavy()).isTrue();
        nowMs++;
        assertThat(load.isHeavy()).isFalse();
    }
}
