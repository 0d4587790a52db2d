package io.tidemark.testing.bench.backup;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.load.ProduceLoad;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.SeaweedBucket;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import java.util.Map;

/** Counts the requests that the store gets for an incremental point of three nodes, by partitions and by new bytes. */
public final class PointRequestsPart implements Part {
    private static final int FEW = 12;
    private static final int MANY = Integer.getInteger("partitions", 1_200);
    private static final int MEGABYTES = 10;

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (SeaweedBucket bucket = new SeaweedBucket(directory.resolve("weed"), "127.0.0.1");
                TidemarkCluster cluster = SeaweedBucket.cluster(directory.resolve("nodes"),
                        Clusters.launcher(), 3,
                        LoadTopic.NODE_SETTINGS + bucket.backupSettings("requests")
                                + "backup.interval.ms=0")) {
            cluster.startAll();
            double few = count(bucket, cluster, FEW, MEGABYTES);
            double many = count(bucket, cluster, MANY, MEGABYTES);
            figures.put("requests_few_partitions", few);
            figures.put("requests_many_partitions", many);
            figures.put("requests_by_partitions_ratio", many / few);
            figures.put("requests_tenfold_bytes", count(bucket, cluster, FEW, 10 * MEGABYTES));
        }
    }

    private static double count(SeaweedBucket bucket, TidemarkCluster cluster, int partitions, int megabytes)
            throws Exception {
        try (LoadTopic topic = LoadTopic.create(cluster, partitions, Map.of())) {
            long before = 0;
            for (int point = 0; point < 2; point++) {
                topic.produce(ProduceLoad.batches(100, 1_024, 1).upToMegabytes(megabytes));
                before = bucket.requests();
                InProcessCommand.run(cluster, "backup", "create");
            }
            return (double) (bucket.requests() - before);
        }
    }
}
