package io.tidemark.testing.cluster;

import java.util.Collection;
import java.util.function.Consumer;

/** Lets a harness inspect each cluster of its JVM at the cluster's end, whichever code has created it. Thread-safe. */
public final class ClosingClusters {
    private static volatile Consumer<ServerCluster> observer = _ -> {};

    private ClosingClusters() {}

    /** Sets the observer, which is called for each started cluster before its nodes are killed. */
    public static void observe(Consumer<ServerCluster> newObserver) {
        observer = newObserver;
    }

    /** Calls the observer, and then kills and removes the processes. */
    static void close(ServerCluster cluster, Collection<ServerProcess> processes) {
        try {
            if (!processes.isEmpty())
                observer.accept(cluster);
        } finally {
            processes.forEach(ServerProcess::close);
            processes.clear();
        }
    }
}
