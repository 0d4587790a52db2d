package io.tidemark.testing.faults.injection;

import java.time.Duration;
import java.util.List;

/** Stops and starts one node after the other, each when the cluster is healthy again, or after a while. */
record RollingRestart(List<Integer> nodes) implements ClusterFault {
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    @Override
    public void inject(TestBed bed) throws Exception {
        for (int node : nodes) {
            bed.nodes().stop(node);
            bed.nodes().release(node);
            bed.health().await(PATIENCE);
        }
    }

    @Override
    public void heal(TestBed bed) {
        // All nodes run again.
    }

    @Override
    public String toString() {
        return "rolling restart of " + Choices.names(nodes);
    }
}
