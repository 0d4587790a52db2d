package io.tidemark.testing.bench.speed;

import io.tidemark.testing.bench.ClusterComparison;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.host.SystemSync;
import io.tidemark.testing.bench.load.LoadReport;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.load.ProduceLoad;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Path;
import java.util.Map;

/**
 * Measures the records a second of many producers that each wait for the acknowledgement of one record before they send
 * the next, on a topic with {@code flush.messages=1}.
 */
public final class FlushPart implements Part {
    private static final int PRODUCERS = Integer.getInteger("producers", 100);
    private static final int PARTITIONS = Integer.getInteger("partitions", 6);
    private static final int TURN_S = Integer.getInteger("seconds", 10);
    private static final int WARM_UP_S = Integer.getInteger("warm.seconds", 20);
    private static final int RECORD_BYTES = 100;

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (ClusterComparison clusters = ClusterComparison.start(directory, LoadTopic.NODE_SETTINGS)) {
            clusters.warmUp(cluster -> write(cluster, directory, WARM_UP_S));
            var rounds = clusters.measure(cluster -> write(cluster, directory, TURN_S));
            figures.put("flush_records_per_s", rounds, LoadReport::perS);
            figures.put("flush_cpu_us", rounds, LoadReport::cpuUsEach);
            figures.put("flush_generator_cpu_pct",
                    Figures.median(rounds, each -> each.subject().generatorCpuPct()));
        }
    }

    private static LoadReport write(ServerCluster cluster, Path directory, int seconds) throws Exception {
        try (LoadTopic topic = LoadTopic.create(cluster, PARTITIONS, Map.of("flush.messages", "1"))) {
            SystemSync.sync(directory);
            return topic.produce(ProduceLoad.singleRecords(RECORD_BYTES, PRODUCERS).upToSeconds(seconds));
        }
    }
}
