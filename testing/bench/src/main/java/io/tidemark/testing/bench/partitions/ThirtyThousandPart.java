package io.tidemark.testing.bench.partitions;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.ProcessCost;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.QuorumProbe;
import io.tidemark.testing.cluster.SteadyProducer;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.cluster.WrittenRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Measures 30,000 partitions ({@code -Dpartitions=N}) with three replicas on three Tidemark nodes, in topics of 1,000:
 * creates them and writes a record to each with acks=all. Then it kills the node of the active controller beside
 * writers, writes to all partitions again, and restarts the node.
 */
public final class ThirtyThousandPart implements Part {
    private static final int TOPIC_PARTITIONS = 1_000;
    private static final int TOPICS = Math.ceilDiv(Integer.getInteger("partitions", 30_000),
            TOPIC_PARTITIONS);
    private static final int NODES = 3;
    private static final int STEADY_PARTITIONS = 15;
    private static final int WARM_UP_MS = 3_000;
    private static final int AFTER_KILL_MS = 8_000;
    private static final int PATIENCE_S = 300;
    private static final String KEY = "partitions_30000_";

    private final List<String> topics = IntStream.range(0, TOPICS).mapToObj(each -> "large-" + each).toList();

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        figures.put(KEY + "count", TOPICS * TOPIC_PARTITIONS);
        try (TidemarkCluster cluster = Clusters.tidemark(directory, NODES)) {
            cluster.startAll();
            ProcessCost before = ProcessCost.of(cluster);
            long begin = System.nanoTime();
            CreatedTopics.create(cluster.bootstrapServers(), topics, TOPIC_PARTITIONS, NODES);
            writeToEach(cluster);
            figures.put(KEY + "written_s", since(begin));
            figures.put(KEY + "written_cpu_s", ProcessCost.of(cluster).cpuS() - before.cpuS());
            figures.put(KEY + "rss_mb", ProcessCost.of(cluster).rssMb() / NODES);
            awaitInSync(cluster);
            int victim = killBesideWriters(cluster, figures);
            begin = System.nanoTime();
            writeToEach(cluster);
            figures.put(KEY + "written_again_s", since(begin));
            begin = System.nanoTime();
            cluster.start(victim);
            figures.put(KEY + "serves_s", since(begin));
            awaitInSync(cluster);
            figures.put(KEY + "in_sync_s", since(begin));
            figures.put(KEY + "fenced", timesFenced(cluster));
        }
    }

    private static double since(long begin) {
        return (System.nanoTime() - begin) / 1e9;
    }

    private void writeToEach(TidemarkCluster cluster) throws Exception {
        List<Future<?>> sent = new ArrayList<>();
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers(),
                        ProducerConfig.ACKS_CONFIG, "all",
                        ProducerConfig.BATCH_SIZE_CONFIG, 256, ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG,
                        PATIENCE_S * 1_000),
                new ByteArraySerializer(), new ByteArraySerializer())) {
            for (String topic : topics) {
                for (int partition = 0; partition < TOPIC_PARTITIONS; partition++)
                    sent.add(producer
                            .send(new ProducerRecord<>(topic, partition, null, new byte[Long.BYTES])));
            }
            for (Future<?> each : sent) each.get(PATIENCE_S, TimeUnit.SECONDS);
        }
    }

    /** The controller elects leaders in the order of the topic ids, so the writers use the first and the last topic. */
    private int killBesideWriters(TidemarkCluster cluster, Figures figures) throws Exception {
        List<String> byId = describe(cluster).stream().sorted(Comparator.comparing(TopicDescription::topicId))
                .map(TopicDescription::name).toList();
        Map<String, SteadyProducer> writers = new HashMap<>();
        try (QuorumProbe probe = new QuorumProbe(cluster.controllers())) {
            for (String topic : List.of(byId.getFirst(), byId.getLast()))
                writers.computeIfAbsent(topic, _ -> new SteadyProducer(cluster.bootstrapServers(), topic,
                        STEADY_PARTITIONS, SteadyProducer.DEFAULT_REQUEST_TIMEOUT_MS));
            Pause.ms(WARM_UP_MS);
            int victim = probe.active().orElseThrow().node();
            writers.values().forEach(SteadyProducer::resetLongestPauses);
            cluster.process(victim).kill();
            Pause.ms(AFTER_KILL_MS);
            figures.put(KEY + "kill_pause_ms",
                    writers.values().stream().flatMap(each -> each.longestPausesMs().values().stream())
                            .mapToDouble(each -> each).max().orElseThrow());
            int wrong = 0;
            for (Map.Entry<String, SteadyProducer> each : writers.entrySet())
                wrong += wrong(cluster, each.getKey(), each.getValue());
            figures.put(KEY + "wrong", wrong);
            return victim;
        } finally {
            writers.values().forEach(SteadyProducer::close);
        }
    }

    private static int wrong(TidemarkCluster cluster, String topic, SteadyProducer writer)
            throws InterruptedException {
        writer.finish();
        List<List<Long>> afterFirst = WrittenRecords
                .read(cluster.bootstrapServers(), topic, STEADY_PARTITIONS).numbers().stream()
                .map(each -> each.subList(1, each.size())).toList();
        return writer.failures().size()
                + new WrittenRecords(afterFirst).compare(writer.acknowledgedNumbers()).size();
    }

    private void awaitInSync(TidemarkCluster cluster) throws Exception {
        long begin = System.nanoTime();
        while (!describe(cluster).stream().flatMap(each -> each.partitions().stream())
                .allMatch(each -> each.isr().size() == NODES)) {
            if (since(begin) > PATIENCE_S)
                throw new AssertionError("not all replicas are in sync after " + PATIENCE_S + " s");
            Pause.ms(500);
        }
    }

    private Collection<TopicDescription> describe(TidemarkCluster cluster) throws Exception {
        try (Admin admin = Clusters.admin(cluster.bootstrapServers())) {
            return admin.describeTopics(topics).allTopicNames().get(PATIENCE_S, TimeUnit.SECONDS).values();
        }
    }

    /** Returns how often a running broker was fenced. */
    private static double timesFenced(TidemarkCluster cluster) throws IOException {
        long times = 0;
        for (int node : cluster.nodes())
            times += Files.readAllLines(cluster.output(node)).stream()
                    .filter(line -> line.contains("The broker was fenced")).count();
        return (double) times;
    }
}
