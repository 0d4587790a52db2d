package io.tidemark.broker.mirror.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.mirror.copy.PartitionCopy.UncheckedTime;
import org.junit.jupiter.api.Test;

class UncheckedTimeTest {
    private final UncheckedTime time = new UncheckedTime();

    @Test
    void aSlowFetchIsUsedTheSecondTimeAlthoughTheComparisonWasQuick() {
        assertThat(time.admit(5_000)).isFalse();
        assertThat(time.admit(10)).isTrue();
        assertThat(time.admit(6_000)).isTrue();
    }

    @Test
    void quickRecordsLowerTheLimitAgain() {
        time.admit(5_000);
        time.admit(10);
        time.adapt();

        assertThat(time.admit(1_001)).isFalse();
    }
}
