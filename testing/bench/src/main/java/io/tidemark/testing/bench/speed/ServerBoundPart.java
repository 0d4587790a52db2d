package io.tidemark.testing.bench.speed;

import io.tidemark.testing.bench.ClusterComparison;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.load.LoadReport;
import io.tidemark.testing.bench.load.LoadTopic;
import java.nio.file.Path;
import java.util.List;

/**
 * Measures the throughput and CPU time of warm nodes under the load generator, beside Apache Kafka and beside the floor
 * of {@link BareReplication}.
 */
public final class ServerBoundPart implements Part {
    /** A cluster's turn, and the floor that was measured right after it, in CPU seconds per GB. */
    private record Turn(LoadReport load, double floor) {}

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (ClusterComparison clusters = ClusterComparison.start(directory, LoadTopic.NODE_SETTINGS);
                BulkWrites writes = new BulkWrites(directory)) {
            writes.warmUp(clusters);
            for (BulkWrites.RecordSize size : BulkWrites.RecordSize.ALL) {
                put(figures, size, clusters.measure(cluster -> {
                    LoadReport load = writes.write(cluster, size);
                    writes.settle();
                    return new Turn(load,
                            BareReplication.cpuSPerGb(directory, BulkWrites.MEGABYTES * 1_000_000L));
                }));
            }
        }
    }

    private static void put(Figures figures, BulkWrites.RecordSize size,
            List<ClusterComparison.Pair<Turn>> rounds) {
        String name = "server_" + size.name();
        figures.put(name + "_mb_per_s", rounds, turn -> turn.load.mbPerS(size.bytes()));
        figures.put(name + "_cpu_s_per_gb", rounds, turn -> turn.load.cpuSPerGb(size.bytes()));
        List<Turn> own = rounds.stream().map(ClusterComparison.Pair::subject).toList();
        figures.put(name + "_floor_cpu_s_per_gb", Figures.median(own, Turn::floor));
        figures.put(name + "_floor_ratio",
                Figures.median(own, turn -> turn.load.cpuSPerGb(size.bytes()) / turn.floor));
        figures.put(name + "_generator_cpu_pct", Figures.median(own, turn -> turn.load.generatorCpuPct()));
        figures.put(name + "_generator_to_nodes_cpu",
                Figures.median(own, turn -> turn.load.generatorCpuS() / turn.load.nodesCpuS()));
    }
}
