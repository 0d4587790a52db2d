package io.tidemark.testing.faults.injection;

import java.io.IOException;

/** Leaves no space on the disk of a node, which may end. */
record FullDisk(int node) implements ClusterFault {
    @Override
    public void inject(TestBed bed) throws IOException {
        bed.nodes().allowEnd(node, true);
        bed.machines().disks().fill(node);
    }

    /** Starts the node again in any case, since it does not use a disk any more that has failed. */
    @Override
    public void heal(TestBed bed) throws Exception {
        bed.machines().disks().clear(node);
        bed.nodes().holdDown(node);
        bed.nodes().allowEnd(node, false);
        bed.nodes().release(node);
    }

    @Override
    public String toString() {
        return "full disk of node " + node;
    }
}
