package io.tidemark.testing.bench.durable;

import io.tidemark.testing.bench.ClusterComparison.Pair;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.load.ProduceLoad;
import java.nio.file.Path;
import java.util.Map;

/** Measures the latency of batches of 1 KiB that go to each of many partitions, while the release syncs too. */
public final class LightPartitionsPart implements Part {
    private static final int PARTITIONS = 1_000;
    private static final int BATCHES_PER_S = Integer.getInteger("batches", 3_000);
    private static final int VALUE_BYTES = 100;
    private static final int BATCH_BYTES = 1 << 10;

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        // As with Kafka's producer, each request has a batch for every partition of its leader.
        ProduceLoad load = ProduceLoad.batches(VALUE_BYTES, BATCH_BYTES, 1)
                .atRequestsPerS((double) BATCHES_PER_S * TwoBuilds.NODES / PARTITIONS);
        try (TwoBuilds builds = new TwoBuilds(directory)) {
            Pair<LoadTopic> topics = builds.start(PARTITIONS, Map.of(), Map.of("flush.messages", "1"));
            builds.measure(topics, 1, each -> each.time(load.upToSeconds(TwoBuilds.WARM_UP_S)));
            TwoBuilds.putLatencies(figures, "light", builds.measure(topics, TwoBuilds.ROUNDS,
                    each -> each.time(load.upToSeconds(TwoBuilds.TURN_S))));
        }
    }
}
