package io.tidemark.testing.faults.injection;

/** Delays all packets that a node receives. */
record DelayedNetwork(int node, int delayMs) implements ClusterFault {
    @Override
    public void inject(TestBed bed) throws Exception {
        bed.machines().network().startDelay(node, delayMs);
    }

    @Override
    public void heal(TestBed bed) throws Exception {
        bed.machines().network().endDelay(node);
    }

    @Override
    public String toString() {
        return "delay of " + delayMs + " ms of what node " + node + " receives";
    }
}
