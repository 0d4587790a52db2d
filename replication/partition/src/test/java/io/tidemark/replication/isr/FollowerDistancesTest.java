package io.tidemark.replication.isr;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FollowerDistancesTest {
    @Test
    void shortestTimeCountsUntilItIsOld() {
        FollowerDistances distances = new FollowerDistances();
        distances.add(2, 200, 0);
        distances.add(2, 3, 0);
        distances.add(2, 70, FollowerDistances.MAX_AGE_MS);
        assertThat(distances.roundTripMs(2)).isEqualTo(3);
        distances.add(2, 70, FollowerDistances.MAX_AGE_MS + 1);
        assertThat(distances.roundTripMs(2)).isEqualTo(70);
        assertThat(distances.roundTripMs(3)).isEqualTo(FollowerDistances.UNKNOWN_MS);
    }
}
