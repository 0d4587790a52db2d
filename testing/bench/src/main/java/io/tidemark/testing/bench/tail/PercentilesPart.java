package io.tidemark.testing.bench.tail;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.load.ProduceLoad;
import io.tidemark.testing.bench.load.ResponseTimes;
import io.tidemark.testing.bench.tail.PercentileChart.Curve;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Measures the latency of writes at one fixed rate in Tidemark, in Kafka, and in Kafka with a flush after each write.
 * {@code -Dchart=FILE} also draws it.
 */
public final class PercentilesPart implements Part {
    private static final int SECONDS = Integer.getInteger("seconds", 120);
    private static final int WARM_UP_S = Integer.getInteger("warm.seconds", 60);
    private static final int REQUESTS_PER_S = Integer.getInteger("requests.per.s", 300);
    private static final String CHART = System.getProperty("chart", "");
    private static final int NODES = 3;
    private static final ProduceLoad BEST_RATE = ProduceLoad.batches(1_024, ProduceLoad.DEFAULT_BATCH_BYTES,
            4);
    private static final ProduceLoad LOAD = BEST_RATE.atRequestsPerS(REQUESTS_PER_S);
    private static final Map<String, String> FLUSHING = Map.of("flush.messages", "1");

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        List<Curve> curves = new ArrayList<>();
        try (ServerCluster tidemark = ChosenServers.create(directory.resolve("tidemark"), NODES,
                LoadTopic.NODE_SETTINGS)) {
            warmUp(tidemark);
            curves.add(new Curve("Tidemark", time(tidemark, Map.of(), "", figures)));
        }
        try (ServerCluster kafka = Clusters.kafka(directory, NODES, LoadTopic.NODE_SETTINGS)) {
            warmUp(kafka);
            curves.add(new Curve("Kafka", time(kafka, Map.of(), "_kafka", figures)));
            curves.add(new Curve("Kafka, flushing", time(kafka, FLUSHING, "_kafka_flushing", figures)));
        }
        if (!CHART.isEmpty())
            Files.writeString(Path.of(CHART), PercentileChart.svg(curves));
    }

    private static void warmUp(ServerCluster cluster) throws Exception {
        cluster.startAll();
        try (LoadTopic topic = LoadTopic.create(cluster, NODES, Map.of())) {
            topic.produce(BEST_RATE.upToSeconds(WARM_UP_S));
        }
    }

    private static ResponseTimes time(ServerCluster cluster, Map<String, String> configs, String suffix,
            Figures figures) throws Exception {
        try (LoadTopic topic = LoadTopic.create(cluster, NODES, configs)) {
            // Single requests take other branches than a saturating load, so the compilers start again.
            topic.time(LOAD.upToSeconds(WARM_UP_S / 2.0));
            ResponseTimes times = topic.time(LOAD.upToSeconds(SECONDS));
            figures.put("percentiles_p50_ms" + suffix, times.percentileMs(50));
            figures.put("percentiles_p99_ms" + suffix, times.percentileMs(99));
            figures.put("percentiles_p999_ms" + suffix, times.percentileMs(99.9));
            return times;
        }
    }
}
