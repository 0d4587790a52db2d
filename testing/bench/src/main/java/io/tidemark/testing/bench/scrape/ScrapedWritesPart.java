package io.tidemark.testing.bench.scrape;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.ProcessCost;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToDoubleFunction;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Measures how much a producer writes to three nodes, and what that costs them, in turns of 15 seconds without scrapes
 * and with one of each node, as by Prometheus. Ratios between turns of the same kind show the noise.
 */
public final class ScrapedWritesPart implements Part {
    private static final int PAIRS = 4 * Integer.getInteger("rounds", 3);
    private static final int NODES = 3;
    private static final int TURN_S = 15;
    private static final int BETWEEN_NODES_S = TURN_S / NODES;
    private static final int RECORD_BYTES = 1_024;
    private static final int PARTITIONS = 6;
    private static final int RECORDS_BETWEEN_CHECKS = 64;
    private static final String TOPIC = "written";

    /** The result of one turn. */
    private record Turn(double mbPerS, double cpuSPerGb) {}

    private final AtomicLong written = new AtomicLong();

    /** Keeps the logs small: what is written would not fit on the disk. */
    private static String settings(int metricsPort) {
        return """
                log.retention.bytes=134217728
                log.segment.bytes=67108864
                log.retention.check.interval.ms=1000
                log.segment.delete.delay.ms=1000
                metrics.listener=127.0.0.1:%d
                """.formatted(metricsPort);
    }

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        List<Integer> ports = FreePorts.take(NODES);
        List<Scraper> scrapers = ports.stream().map(Scraper::new).toList();
        try (TidemarkCluster cluster = TidemarkCluster.create(directory,
                node -> directory.resolve("node-" + node).resolve("data"), Clusters.launcher(), NODES,
                node -> settings(ports.get(node - 1)))) {
            cluster.startAll();
            CreatedTopics.create(cluster.bootstrapServers(), List.of(TOPIC), PARTITIONS, NODES);
            Map<String, Object> settings = Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG,
                    cluster.bootstrapServers(), ProducerConfig.ACKS_CONFIG, "all");
            List<Turn> without = new ArrayList<>();
            List<Turn> with = new ArrayList<>();
            try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(settings,
                    new ByteArraySerializer(), new ByteArraySerializer())) {
                turn(cluster, producer, scrapers);
                turn(cluster, producer, List.of());
                for (int pair = 0; pair < PAIRS; pair++) {
                    without.add(turn(cluster, producer, List.of()));
                    with.add(turn(cluster, producer, scrapers));
                }
            }
            put(figures, "written_mb_per_s", without, with, Turn::mbPerS);
            put(figures, "written_cpu_s_per_gb", without, with, Turn::cpuSPerGb);
        }
    }

    private Turn turn(TidemarkCluster cluster, KafkaProducer<byte[], byte[]> producer, List<Scraper> scrapers)
            throws Exception {
        byte[] value = new byte[RECORD_BYTES];
        long bytesBefore = written.get();
        double cpuBefore = ProcessCost.of(cluster).cpuS();
        long begin = System.nanoTime();
        int scraped = 0;
        double seconds = 0;
        while (seconds < TURN_S) {
            for (int i = 0; i < RECORDS_BETWEEN_CHECKS; i++)
                send(producer, value);
            seconds = (System.nanoTime() - begin) / (double) TimeUnit.SECONDS.toNanos(1);
            if (scraped < scrapers.size() && seconds > scraped * BETWEEN_NODES_S)
                scrapers.get(scraped++).scrape();
        }
        double gigabytes = (written.get() - bytesBefore) / 1e9;
        return new Turn(1e3 * gigabytes / seconds, (ProcessCost.of(cluster).cpuS() - cpuBefore) / gigabytes);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The callback counts what was acknowledged.
    private void send(KafkaProducer<byte[], byte[]> producer, byte[] value) {
        producer.send(new ProducerRecord<>(TOPIC, value), (_, failure) -> {
            if (failure == null)
                written.addAndGet(value.length);
        });
    }

    /** Adds the medians, the median of the pairs' ratios, and that of two turns without scrapes, in their order. */
    private static void put(Figures figures, String key, List<Turn> without, List<Turn> with,
            ToDoubleFunction<Turn> figure) {
        double[] plain = without.stream().mapToDouble(figure).toArray();
        double[] scraped = with.stream().mapToDouble(figure).toArray();
        double[] ratios = new double[plain.length];
        double[] noise = new double[plain.length - 1];
        Arrays.setAll(ratios, i -> scraped[i] / plain[i]);
        Arrays.setAll(noise, i -> Math.abs(plain[i + 1] / plain[i] - 1));
        figures.put(key, Figures.median(plain));
        figures.put("scraped_" + key, Figures.median(scraped));
        figures.put("scraped_" + key + "_ratio", Figures.median(ratios));
        figures.put(key + "_noise", Figures.median(noise));
    }
}
