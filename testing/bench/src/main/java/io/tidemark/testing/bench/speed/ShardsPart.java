package io.tidemark.testing.bench.speed;

import io.tidemark.testing.bench.ClusterComparison;
import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Measures what it costs that requests cross threads: three warm nodes with several shards each beside three with one,
 * under the load generator. On a machine with fewer cores than shards only the CPU time is of interest.
 */
public final class ShardsPart implements Part {
    private static final int SHARDS = Integer.getInteger("many.shards", 4);

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (ClusterComparison clusters = ClusterComparison.start(cluster(directory.resolve("many"), SHARDS),
                cluster(directory.resolve("one"), 1), true); BulkWrites writes = new BulkWrites(directory)) {
            writes.warmUp(clusters);
            for (BulkWrites.RecordSize size : BulkWrites.RecordSize.ALL) {
                var rounds = clusters.measure(cluster -> writes.write(cluster, size));
                figures.put("shards_" + size.name() + "_cpu_s_per_gb", "one", rounds,
                        load -> load.cpuSPerGb(size.bytes()));
                figures.put("shards_" + size.name() + "_mb_per_s", "one", rounds,
                        load -> load.mbPerS(size.bytes()));
            }
        }
    }

    private static ServerCluster cluster(Path home, int shards) throws IOException {
        return TidemarkCluster.create(home, Clusters.launcher(), 3,
                LoadTopic.NODE_SETTINGS + "num.shards=" + shards);
    }
}
