package io.tidemark.testing.faults.injection;

/** Lets everything that a node does with its disk fail with an I/O error; the node may end. */
record FailedDisk(int node) implements ClusterFault {
    @Override
    public void inject(TestBed bed) {
        bed.nodes().allowEnd(node, true);
        bed.machines().disks().fail(node);
    }

    @Override
    public void heal(TestBed bed) throws Exception {
        bed.nodes().holdDown(node);
        bed.machines().disks().restart(node);
        bed.nodes().allowEnd(node, false);
        bed.nodes().release(node);
    }

    @Override
    public String toString() {
        return "I/O errors of the disk of node " + node;
    }
}
