package io.tidemark.testing.bench.speed;

import io.tidemark.testing.bench.ClusterComparison;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.load.LoadReport;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.load.ProduceLoad;
import io.tidemark.testing.cluster.ClientProtocol;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.apache.kafka.common.record.internal.CompressionType;

/**
 * Measures warm nodes of a {@link ProductionCluster} beside Apache Kafka's. Producers write compressed batches as fast as
 * the nodes accept them, while three groups read them. Then consumers alone read the same records again.
 */
public final class ProductionPart implements Part {
    private static final boolean WITH_KAFKA = Boolean.parseBoolean(System.getProperty("kafka", "true"));
    private static final int WARM_UP_ROUNDS = Integer.getInteger("warm.rounds", 6);
    private static final int GROUPS = 3;
    private static final int VALUE_BYTES = Integer.getInteger("record.bytes", 1_024);

    /** A turn has a size instead of a duration, or the slower product would be less warm. */
    private static final ProduceLoad LOAD = ProduceLoad
            .batches(VALUE_BYTES, BulkWrites.BATCH_BYTES, BulkWrites.PRODUCERS)
            .compressedWith(CompressionType.forName(System.getProperty("compression", "zstd")))
            .upToMegabytes(Integer.getInteger("megabytes", 300));

    /** Reading is cheap, so it takes several consumers to use a measurable time. */
    private static final int BACKLOG_CONSUMERS = 4;

    private static final List<Map.Entry<String, ToDoubleFunction<Turn>>> FIGURES = List.of(
            Map.entry("production_cpu_s_per_gb", turn -> turn.live.steadyCpuSPerGb(VALUE_BYTES)),
            Map.entry("production_with_jit_cpu_s_per_gb", turn -> turn.live.cpuSPerGb(VALUE_BYTES)),
            Map.entry("production_mb_per_s", turn -> turn.live.mbPerS(VALUE_BYTES)),
            Map.entry("production_generator_cpu_pct", turn -> turn.live.generatorCpuPct()),
            Map.entry("production_backlog_cpu_s_per_gb", turn -> turn.backlog.steadyCpuSPerGb(VALUE_BYTES)));

    /**
     * One cluster's turn.
     *
     * @param live counts the written records
     * @param backlog counts the records that were read again
     */
    private record Turn(LoadReport live, LoadReport backlog) {}

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        ClientProtocol protocol = ClientProtocol.tls(directory);
        try (BulkWrites writes = new BulkWrites(directory);
                ProductionCluster tidemark = new ProductionCluster(directory.resolve("tidemark"), protocol);
                LoadTopic topic = tidemark.startTidemark()) {
            if (!WITH_KAFKA) {
                measureAlone(writes, topic, figures);
                return;
            }
            try (ProductionCluster kafka = new ProductionCluster(directory.resolve("kafka"), protocol);
                    LoadTopic ofKafka = kafka.startKafka()) {
                var rounds = ClusterComparison.inTurns(WARM_UP_ROUNDS + ClusterComparison.ROUNDS,
                        () -> turn("Tidemark", writes, topic), () -> turn("Kafka", writes, ofKafka));
                FIGURES.forEach(each -> figures.put(each.getKey(), warm(rounds), each.getValue()));
            }
        }
    }

    private static void measureAlone(BulkWrites writes, LoadTopic topic, Figures figures) throws Exception {
        List<Turn> turns = new ArrayList<>();
        for (int round = 0; round < WARM_UP_ROUNDS + ClusterComparison.ROUNDS; round++)
            turns.add(turn("Tidemark", writes, topic));
        FIGURES.forEach(each -> figures.put(each.getKey(), Figures.median(warm(turns), each.getValue())));
    }

    private static <T> List<T> warm(List<T> rounds) {
        return rounds.subList(WARM_UP_ROUNDS, rounds.size());
    }

    /** Prints the result, which shows whether the warm-up was long enough. */
    private static Turn turn(String product, BulkWrites writes, LoadTopic topic) throws Exception {
        writes.settle();
        long[] start = topic.endOffsets();
        LoadReport live = topic.produceForGroups(LOAD, GROUPS);
        LoadReport backlog = topic.consume(BACKLOG_CONSUMERS, start);
        System.err.printf("%s: %.0f MB/s, %.2f CPU s/GB (%.2f with JIT), backlog %.3f CPU s/GB%n", product,
                live.mbPerS(VALUE_BYTES), live.steadyCpuSPerGb(VALUE_BYTES), live.cpuSPerGb(VALUE_BYTES),
                backlog.steadyCpuSPerGb(VALUE_BYTES));
        return new Turn(live, backlog);
    }
}
