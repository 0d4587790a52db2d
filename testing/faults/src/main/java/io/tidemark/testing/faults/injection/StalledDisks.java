package io.tidemark.testing.faults.injection;

import java.io.IOException;
import java.util.List;

/** Blocks all writes to the disks of some nodes, as a snapshot of their volumes does. */
record StalledDisks(List<Integer> nodes) implements ClusterFault {
    @Override
    public void inject(TestBed bed) throws IOException {
        bed.machines().disks().stall(nodes);
    }

    @Override
    public void heal(TestBed bed) {
        bed.machines().disks().resume(nodes);
    }

    @Override
    public String toString() {
        return "disk stall of " + Choices.names(nodes);
    }
}
