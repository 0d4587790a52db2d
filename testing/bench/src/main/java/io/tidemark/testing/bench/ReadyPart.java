package io.tidemark.testing.bench;

import io.tidemark.testing.bench.ClusterComparison.Pair;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures the time from the start of three formatted, empty nodes until a client sees all three in the cluster, and
 * the processor time that they take for it.
 */
final class ReadyPart implements Part {
    private static final int ROUNDS = Integer.getInteger("rounds", 3);

    private record Ready(double s, double cpuS) {}

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        List<Pair<Ready>> rounds = new ArrayList<>();
        ready(Clusters.tidemark(directory.resolve("warm-up"), 3)); // The client's first start takes longer.
        for (int round = 0; round < ROUNDS; round++) {
            Path place = directory.resolve("round-" + round);
            Ready tidemark = ready(Clusters.tidemark(place, 3));
            rounds.add(new Pair<>(tidemark, ready(Clusters.kafka(place, 3))));
        }
        figures.put("ready_s", rounds, Ready::s);
        figures.put("ready_cpu_s", rounds, Ready::cpuS);
    }

    private static Ready ready(ServerCluster cluster) throws Exception {
        try (cluster) {
            long begin = System.nanoTime();
            cluster.startAll();
            Clusters.awaitAllServe(cluster);
            return new Ready((System.nanoTime() - begin) / 1e9, ProcessCost.of(cluster).cpuS());
        }
    }
}
