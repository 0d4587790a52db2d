package io.tidemark.testing.faults.injection;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Kills nodes at the same moment, and starts them again afterwards. */
record KilledNodes(List<Integer> nodes) implements ClusterFault {
    @Override
    public void inject(TestBed bed) throws Exception {
        bed.nodes().holdDown(nodes, running -> {
            // A signal takes a while to reach a container, so each one gets a thread.
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                running.forEach(node -> threads.execute(bed.machines().process(node)::close));
            }
        });
    }

    @Override
    public void heal(TestBed bed) throws Exception {
        for (int node : nodes)
            bed.nodes().release(node);
    }

    @Override
    public String toString() {
        return "kill -9 of " + Choices.names(nodes);
    }
}
