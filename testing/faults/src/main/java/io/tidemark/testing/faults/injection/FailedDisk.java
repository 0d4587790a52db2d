package io.tidemark.testing.faults.injection;

import io.tidemark.testing.cluster.ServerProcess;
import java.io.IOException;
import java.util.List;

/** Lets the disk of a node fail; the node may end. */
record FailedDisk(int node) implements ClusterFault {
    @Override
    public void inject(TestBed bed) throws IOException {
        bed.nodes().allowEnd(node, true);
        ServerProcess process = bed.machines().process(node);
        bed.machines().disks().fail(node, process.isAlive() ? List.of(process.pid()) : List.of());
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
