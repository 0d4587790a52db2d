package io.tidemark.controller.pull;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.LevelCost;
import io.tidemark.sim.SimulatedClock;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClockOffsetsTest {
    private final SimulatedClock clock = new SimulatedClock();
    private final ClockOffsets clocks = new ClockOffsets(clock);

    private void pull(int node, long aheadMs) {
        clocks.onPull(node, clock.wallMs() + aheadMs);
        clock.advanceMs(1_000);
    }

    @Test
    void aClockIsComparedWithThoseOfMostNodes() {
        pull(1, 100_000);
        pull(2, -3);
        pull(3, -5);
        pull(1, 100_000);
        assertThat(clocks.aheadMs(1)).hasValue(100_003);
        assertThat(clocks.aheadMs(2)).hasValue(0);
        assertThat(clocks.aheadMs(3)).hasValue(-2);
    }

    /** The active controller's own clock is the wrong one. */
    @Test
    void theControllersClockCountsNoMoreThanOthers() {
        clock.jumpWallMs(100_000);
        pull(1, 0);
        pull(2, -100_000);
        pull(3, -100_000);
        assertThat(clocks.aheadMs(1)).hasValue(100_000);
        assertThat(clocks.aheadMs(3)).hasValue(0);
    }

    @Test
    void aJumpOfTheControllersClockIsNoticedBeforeTheOthersPullAgain() {
        List.of(1, 2, 3).forEach(node -> pull(node, 0));
        clock.jumpWallMs(100_000);
        pull(1, 0);

        assertThat(clocks.aheadMs(1)).hasValue(100_000);
    }

    @Test
    void theFirstNodeThatPullsFromANewControllerIsNoMajority() {
        pull(2, 0);
        clock.advanceMs(ClockOffsets.ALONE_AFTER_MS);
        clocks.clear();
        pull(1, 100_000);
        assertThat(clocks.aheadMs(1)).isEmpty();

        pull(2, 0);
        assertThat(clocks.aheadMs(1)).hasValue(100_000);
    }

    @Test
    void aNodeThatStaysAloneIsItsOwnMajority() {
        pull(1, 100_000);
        clock.advanceMs(ClockOffsets.ALONE_AFTER_MS);

        assertThat(clocks.aheadMs(1)).hasValue(0);
    }

    @Test
    void ofTwoClocksTheEarlierOneCounts() {
        pull(1, 0);
        pull(2, 100_000);
        assertThat(clocks.aheadMs(1)).hasValue(0);
        assertThat(clocks.aheadMs(2)).hasValue(100_000);
    }

    @Test
    void nodesThatAreGoneOrSendNoTimeDoNotCount() {
        pull(1, -100_000);
        clocks.onPull(2, 0);
        assertThat(clocks.aheadMs(2)).isEmpty();
        clock.advanceMs(ClockOffsets.FORGOTTEN_AFTER_MS);
        pull(3, 0);
        assertThat(clocks.aheadMs(3)).hasValue(0);
    }

    @LevelCost.Check
    void theCostOfANewNodeStaysLevel() {
        LevelCost.require(PullProgressTracker.MAX_NODES, node -> clocks.onPull(node, clock.wallMs()));
    }
}
