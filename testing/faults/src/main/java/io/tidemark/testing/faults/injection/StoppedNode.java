package io.tidemark.testing.faults.injection;

/** Shuts a node down with SIGTERM, and starts it again afterwards. */
record StoppedNode(int node) implements ClusterFault {
    @Override
    public void inject(TestBed bed) throws Exception {
        bed.nodes().stop(node);
    }

    @Override
    public void heal(TestBed bed) throws Exception {
        bed.nodes().release(node);
    }

    @Override
    public String toString() {
        return "shutdown of node " + node;
    }
}
