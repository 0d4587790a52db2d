package io.tidemark.testing.faults.injection;

import java.util.List;

/**
 * Restarts one node after the other with the built distribution. The last node follows when the fault ends, so that two
 * releases meet the other faults of the round; then the feature levels are raised. Once all nodes are upgraded, it is a
 * rolling restart.
 */
record RollingUpgrade(List<Integer> nodes) implements ClusterFault {
    private static void upgrade(TestBed bed, int node) throws Exception {
        bed.machines().upgrade(node);
        new RollingRestart(List.of(node)).inject(bed);
    }

    @Override
    public void inject(TestBed bed) throws Exception {
        for (int node : nodes.subList(0, nodes.size() - 1))
            upgrade(bed, node);
    }

    @Override
    public void heal(TestBed bed) throws Exception {
        upgrade(bed, nodes.getLast());
        OperatorCommand.run(bed, nodes.getLast(), "features", "upgrade");
    }

    @Override
    public String toString() {
        return "rolling upgrade of " + Choices.names(nodes);
    }
}
