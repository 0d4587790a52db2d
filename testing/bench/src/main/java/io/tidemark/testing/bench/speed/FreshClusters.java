package io.tidemark.testing.bench.speed;

import io.tidemark.testing.bench.ClusterComparison;
import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.DirectoryTree;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Path;
import java.util.List;

/** Measures clusters right after their first start. Only one runs at a time, and each only for one measurement. */
final class FreshClusters {
    private static final int NODES = 3;

    private final Path directory;

    FreshClusters(Path parent) {
        directory = parent.resolve("fresh");
    }

    /** Measures a new cluster of each product in each round; the one that comes first alternates. */
    <T> List<ClusterComparison.Pair<T>> measure(int rounds, ClusterComparison.Measurement<T> measurement)
            throws Exception {
        return ClusterComparison.inTurns(rounds, () -> ofTidemark(measurement),
                () -> of(Clusters.kafka(directory, NODES), measurement));
    }

    <T> T ofTidemark(ClusterComparison.Measurement<T> measurement) throws Exception {
        return of(ChosenServers.create(directory, NODES, ""), measurement);
    }

    private <T> T of(ServerCluster cluster, ClusterComparison.Measurement<T> measurement) throws Exception {
        T result;
        try (cluster) {
            cluster.startAll();
            result = measurement.of(cluster);
            Clusters.closeAndAwait(cluster);
        }
        DirectoryTree.delete(directory);
        return result;
    }
}
