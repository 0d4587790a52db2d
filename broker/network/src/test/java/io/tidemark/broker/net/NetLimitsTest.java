package io.tidemark.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NetLimitsTest {
    @Test
    void aLargerNodeHasRoomForMoreSlowConsumers() {
        assertThat(NetLimits.unsentBytes(128L << 20)).isEqualTo(32L << 20);
        assertThat(NetLimits.unsentBytes(4L << 30)).isEqualTo(256L << 20);
    }
}
