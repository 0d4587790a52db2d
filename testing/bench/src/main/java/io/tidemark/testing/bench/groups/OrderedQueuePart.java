package io.tidemark.testing.bench.groups;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Measures a share group with {@code share.ordering=key} beside one without, in turns on the same cluster and records. The
 * keys are drawn at random, so that some records always wait for others.
 */
public final class OrderedQueuePart implements Part {
    private static final int KEYS = Integer.getInteger("keys", 10_000);
    private static final int WARM_UPS = 3;
    private static final int ROUNDS = Integer.getInteger("rounds", 5);

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (ServerCluster cluster = Clusters.tidemark(directory, 3)) {
            cluster.startAll();
            CreatedTopics.create(cluster.bootstrapServers(), List.of(ShareConsumersPart.TOPIC), 1, 3);
            Random random = new Random(1);
            ShareConsumersPart.write(cluster.bootstrapServers(), () -> "customer-" + random.nextInt(KEYS));
            double[] unordered = new double[ROUNDS];
            double[] ordered = new double[ROUNDS];
            double[] ratios = new double[ROUNDS];
            for (int round = -WARM_UPS; round < ROUNDS; round++) {
                int index = Math.max(0, round);
                unordered[index] = ShareConsumersPart.recordsPerS(cluster, Map.of());
                ordered[index] = ShareConsumersPart.recordsPerS(cluster, Map.of("share.ordering", "key"));
                ratios[index] = ordered[index] / unordered[index];
            }
            figures.put("unordered_per_s", Figures.median(unordered));
            figures.put("ordered_per_s", Figures.median(ordered));
            figures.put("ordered_ratio", Figures.median(ratios));
        }
    }
}
