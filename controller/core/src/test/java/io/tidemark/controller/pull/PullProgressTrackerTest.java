package io.tidemark.controller.pull;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.LevelCost;
import io.tidemark.sim.SimulatedClock;

class PullProgressTrackerTest {
    @LevelCost.Check
    void theCostOfANewNodeStaysLevel() {
        PullProgressTracker tracker = new PullProgressTracker(new SimulatedClock());
        LevelCost.require(PullProgressTracker.MAX_NODES, node -> tracker.onPull(node, 1, 1));
        assertThat(tracker.all()).hasSize(PullProgressTracker.MAX_NODES);
    }
}
