package io.tidemark.replication.isr;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CopySpeedTest {
    private static final int ROUND_TRIP_MS = 70;

    private long nowMs;

    /** Returns the speed of a follower that has copied responses of these sizes, one after the other. */
    private CopySpeed copied(int bytesPerMs, int... responseBytes) {
        CopySpeed speed = new CopySpeed();
        for (int offset = 0; offset < responseBytes.length; offset++) {
            speed.sent(offset, responseBytes[offset], 1 << 20, nowMs);
            nowMs += ROUND_TRIP_MS + responseBytes[offset] / bytesPerMs;
            speed.acknowledged(offset + 1, nowMs);
        }
        return speed;
    }

    @Test
    void roundTripsOfSmallResponsesDoNotHideTheSpeedOfTheFasterFollower() {
        CopySpeed fast = copied(4_000, 20_000, 250_000, 250_000, 250_000);

        assertThat(copied(500, 750_000).isSlowBeside(fast, nowMs)).isTrue();
    }

    @Test
    void followerThatIsAThirdAsFastIsNotSlowBecauseItsResponsesAreLarger() {
        CopySpeed slower = copied(1_333, 4_000_000);

        assertThat(slower.isSlowBeside(copied(4_000, 1_000, 250_000, 250_000), nowMs)).isFalse();
        assertThat(slower.isSlowBeside(copied(4_000, 1_000_000, 1_000_000), nowMs)).isFalse();
    }

    @Test
    void followerIsNotSlowBecauseItsResponsesAreSmaller() {
        CopySpeed busy = copied(4_000, 1_000, 1_000_000, 1_000_000);

        assertThat(copied(4_000, 1_000).isSlowBeside(busy, nowMs)).isFalse();
    }

    @Test
    void noFollowerIsSlowUntilBothAreMeasured() {
        assertThat(copied(1, 750_000).isSlowBeside(new CopySpeed(), nowMs)).isFalse();
        assertThat(new CopySpeed().isSlowBeside(copied(4_000, 250_000), nowMs)).isFalse();
    }
}
