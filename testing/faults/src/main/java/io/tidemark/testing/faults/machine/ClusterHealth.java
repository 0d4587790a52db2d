package io.tidemark.testing.faults.machine;

import io.tidemark.testing.cluster.Pause;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a cluster is healthy: every node answers and reports the same, all brokers are there, and each partition
 * has a leader and all replicas in sync. One node's report is not enough, since it may be outdated.
 */
public final class ClusterHealth {
    /** How long a cluster may take until it is healthy again once all faults have ended. */
    public static final Duration RECOVERS_WITHIN = Duration.ofMinutes(2);

    private static final int POLL_MS = 100;

    private final Machines machines;

    public ClusterHealth(Machines machines) {
        this.machines = machines;
    }

    /** Waits until the cluster is healthy. Returns null, or what is still wrong after {@code patience}. */
    public @Nullable String await(Duration patience) throws InterruptedException {
        long end = System.nanoTime() + patience.toNanos();
        while (true) {
            String problem = problem();
            if (problem == null || System.nanoTime() > end)
                return problem;
            Pause.ms(POLL_MS);
        }
    }

    private @Nullable String problem() {
        Set<ReportedCluster> views = new HashSet<>();
        for (int node = 1; node <= machines.nodes(); node++) {
            try {
                ReportedCluster view = ReportedCluster.read(machines.endpoint(), node);
                String problem = view.problem(machines.nodes());
                if (problem != null)
                    return problem;
                views.add(view);
            } catch (IOException notThere) {
                return "node " + node + " does not answer: " + notThere;
            }
        }
        return views.size() == 1 ? null : "the nodes report different metadata";
    }
}
