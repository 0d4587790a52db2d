package io.tidemark.testing.faults.injection;

import java.util.List;

/** Kills nodes at the same moment, and starts them again afterwards. */
record KilledNodes(List<Integer> nodes) implements ClusterFault {
    @Override
    public void inject(TestBed bed) throws Exception {
        bed.nodes().holdDown(nodes, _ -> {});
    }

    @Override
    public void heal(TestBed bed) throws Exception {
        for (int node : nodes)
            bed.nodes().release(node);
    }

    @Override
    public String toString() {
        return "kill -9 of " + Choices.names(nodes);
    }
}
