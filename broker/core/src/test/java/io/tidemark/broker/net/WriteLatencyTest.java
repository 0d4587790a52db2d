package io.tidemark.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WriteLatencyTest {
    private static final long SECOND_NANOS = 1_000_000_000;

    private final WriteLatency latency = new WriteLatency();

    @Test
    void writeIsOverdueAfterTwiceTheUsualTimeAndTheSlack() {
        assertThat(latency.isOverdue(Long.MAX_VALUE)).isFalse();
        latency.add(SECOND_NANOS);
        assertThat(latency.isOverdue(2 * SECOND_NANOS + WriteLatency.SLACK_NANOS)).isFalse();
        assertThat(latency.isOverdue(2 * SECOND_NANOS + WriteLatency.SLACK_NANOS + 1)).isTrue();
    }

    @Test
    void usualTimeFollowsALastingChange() {
        latency.add(0);
        latency.add(SECOND_NANOS);
        assertThat(latency.isOverdue(SECOND_NANOS)).isTrue();
        for (int i = 0; i < 5; i++)
            latency.add(SECOND_NANOS);
        assertThat(latency.isOverdue(SECOND_NANOS)).isFalse();
    }
}
