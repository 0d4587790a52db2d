package io.tidemark.testing.bench.speed;

import io.tidemark.testing.bench.ClusterComparison;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.load.LoadReport;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.load.ProduceLoad;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Path;
import java.util.Map;

/**
 * Measures many consumers that each read a whole topic: at its end, while full batches arrive at a fixed rate, and then
 * from its beginning. Figures count the bytes that all consumers receive.
 */
public final class FanOutPart implements Part {
    private static final int CONSUMERS = Integer.getInteger("consumers", 50);
    private static final int BATCHES_PER_S = Integer.getInteger("batches.per.s", 100);
    private static final int TURN_S = Integer.getInteger("seconds", 10);
    private static final int WARM_UP_S = Integer.getInteger("warm.seconds", 20);
    private static final int PARTITIONS = 3;
    private static final int RECORD_BYTES = 1_024;

    private record Turn(LoadReport tail, LoadReport backlog) {}

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (ClusterComparison clusters = ClusterComparison.start(directory, LoadTopic.NODE_SETTINGS)) {
            clusters.warmUp(cluster -> turn(cluster, WARM_UP_S));
            var rounds = clusters.measure(cluster -> turn(cluster, TURN_S));
            figures.put("fan_out_tail_cpu_s_per_gb", rounds, turn -> turn.tail.cpuSPerGb(RECORD_BYTES));
            figures.put("fan_out_tail_mb_per_s", rounds, turn -> turn.tail.mbPerS(RECORD_BYTES));
            figures.put("fan_out_backlog_cpu_s_per_gb", rounds, turn -> turn.backlog.cpuSPerGb(RECORD_BYTES));
            figures.put("fan_out_backlog_mb_per_s", rounds, turn -> turn.backlog.mbPerS(RECORD_BYTES));
            figures.put("fan_out_backlog_generator_cpu_pct",
                    Figures.median(rounds, each -> each.subject().backlog.generatorCpuPct()));
        }
    }

    /** Each node leads one partition, so a request of the producer is one batch. */
    private static Turn turn(ServerCluster cluster, int seconds) throws Exception {
        ProduceLoad load = ProduceLoad.batches(RECORD_BYTES, ProduceLoad.DEFAULT_BATCH_BYTES, 1)
                .atRequestsPerS(BATCHES_PER_S).upToSeconds(seconds);
        try (LoadTopic topic = LoadTopic.create(cluster, PARTITIONS, Map.of())) {
            return new Turn(topic.tail(CONSUMERS, load), topic.consume(CONSUMERS));
        }
    }
}
