package io.tidemark.testing.faults.injection;

/** Suspends the process of a node; its connections stay open. */
record PausedNode(int node) implements ClusterFault {
    @Override
    public void inject(TestBed bed) throws Exception {
        bed.nodes().pause(node);
    }

    @Override
    public void heal(TestBed bed) throws Exception {
        bed.nodes().resume(node);
    }

    @Override
    public String toString() {
        return "pause of node " + node;
    }
}
