package io.tidemark.broker.clock;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.LoggedLines;
import io.tidemark.sim.SimulatedClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ClusterClockTest {
    private static final long DAY_MS = 86_400_000;

    @RegisterExtension
    final LoggedLines lines = new LoggedLines(ClusterClock.class);

    private final SimulatedClock machine = new SimulatedClock();
    private int congestionMs;
    private final ClusterClock clock = new ClusterClock(machine, () -> congestionMs);

    private void compare(long aheadMs) {
        clock.onCompared(machine.wallMs(), machine.monotonicNanos(), aheadMs);
    }

    @Test
    void aClockThatRunsAheadDoesNotCount() {
        assertThat(clock.agreedMs()).as("nothing to compare with").isEqualTo(machine.wallMs());
        machine.jumpWallMs(10 * DAY_MS);
        compare(10 * DAY_MS);
        machine.advanceMs(5_000);
        assertThat(clock.agreedMs()).isEqualTo(SimulatedClock.START_WALL_MS + 5_000);
        assertThat(clock.wallMs()).isEqualTo(SimulatedClock.START_WALL_MS + 10 * DAY_MS + 5_000);
    }

    @Test
    void aJumpDoesNotCountBeforeTheNextComparison() {
        compare(0);
        machine.jumpWallMs(10 * DAY_MS);
        machine.advanceMs(5_000);
        assertThat(clock.agreedMs()).isEqualTo(SimulatedClock.START_WALL_MS + 5_000);
    }

    @Test
    void aClockThatIsBehindIsNotSetForward() {
        compare(-10 * DAY_MS);
        assertThat(clock.agreedMs()).isEqualTo(machine.wallMs());
    }

    @Test
    void onACongestedNetworkOnlyADifferenceBeyondItsDelaysIsReported() {
        congestionMs = 7_500;
        for (int i = 0; i < ClusterClock.CONFIRMATIONS; i++) compare(-2_500);
        assertThat(lines.messages()).isEmpty();
        for (int i = 0; i < ClusterClock.CONFIRMATIONS; i++) compare(-60_000);
        assertThat(lines.messages()).singleElement().asString().contains("60000 ms behind");
    }

    @Test
    void aLastingDifferenceIsReportedOnce() {
        compare(-1_500);
        compare(0);
        assertThat(lines.messages()).as("a request was delayed").isEmpty();
        for (int i = 0; i < 10; i++) compare(5_000);
        compare(20);
        assertThat(lines.messages()).containsExactly(
                "The clock of this node is 5000 ms ahead of the majority of nodes. Synchronize it with"
                        + " NTP or chrony. Until then, time-based retention uses the skewed clock",
                "The clock of this node is in sync with the majority of nodes again");
    }
}
