package io.tidemark.testing.faults.injection;

import java.io.IOException;

/** Limits what a node can send; what waits for its turn is delayed by up to 400 ms, and then lost. */
record SlowNetwork(int node, int kilobits) implements ClusterFault {
    @Override
    public void inject(TestBed bed) throws IOException {
        bed.machines().network().startRateLimit(node, kilobits);
    }

    @Override
    public void heal(TestBed bed) throws IOException {
        bed.machines().network().endRateLimit(node);
    }

    @Override
    public String toString() {
        return "slow network of node " + node + ", " + kilobits + " kbit/s";
    }
}
