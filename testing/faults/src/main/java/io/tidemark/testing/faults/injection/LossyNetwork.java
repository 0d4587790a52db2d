package io.tidemark.testing.faults.injection;

import java.io.IOException;

/** Drops some of the packets that a node receives. */
record LossyNetwork(int node, int percent) implements ClusterFault {
    @Override
    public void inject(TestBed bed) throws IOException {
        bed.machines().network().startLoss(node, percent);
    }

    @Override
    public void heal(TestBed bed) throws IOException {
        bed.machines().network().endLoss(node, percent);
    }

    @Override
    public String toString() {
        return "loss of " + percent + " % of what node " + node + " receives";
    }
}
