package io.tidemark.testing.bench;

import io.tidemark.testing.bench.ClusterComparison.Pair;
import io.tidemark.testing.bench.host.SystemSync;
import io.tidemark.testing.bench.load.Payloads;
import io.tidemark.testing.bench.load.TopicFiles;
import io.tidemark.testing.bench.log.FullPageCache;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.ClientProtocol;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.DiscardedTopics;
import io.tidemark.testing.cluster.KafkaCluster;
import io.tidemark.testing.cluster.ServerCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;

/**
 * Measures the maximum throughput of six partitions with three replicas, with Kafka's ProducerPerformance (acks=all)
 * and ConsumerPerformance: bytes per second, and the processor time of the three nodes per GB (10^9 bytes of record
 * values). Each run has a topic of its own, and begins after all data written before is on the disk; a run's data fits
 * in the page cache. One JVM is the client of both clusters in all runs.
 */
final class ThroughputPart implements Part {
    private static final int PARTITIONS = 6;
    private static final int WARM_UP_ROUNDS = 3;

    /** Reading is fast, so there is more to read: otherwise joining the group would take a large part of the time. */
    private static final int READ_TIMES = 3;
    private static final double GB = 1e9;

    /**
     * With the default delay, files of deleted topics stay for a minute, and the next run would be charged with their
     * deletion.
     */
    private static final String SETTINGS = "group.initial.rebalance.delay.ms=0\nlog.segment.delete.delay.ms=1000";

    private static final List<Shape> SHAPES = List.of(new Shape("100b", 100, 4_000_000, "none"),
            new Shape("1k", 1_024, 400_000, "none"), new Shape("1k_lz4", 1_024, 400_000, "lz4"));

    private record Shape(String name, int bytes, int records, String compression) {
        private Shape times(int more) {
            return new Shape(name, bytes, more * records, compression);
        }

        private double gigabytes() {
            return (double) bytes * records / GB;
        }
    }

    /** The environment that all runs share. */
    private record Environment(Path directory, ClientTool client, FullPageCache memory,
            ClientProtocol protocol) {
        /** Completes outstanding writes, and fills the page cache. */
        private void settle() throws Exception {
            SystemSync.sync(directory);
            memory.fill();
        }
    }

    /** The result of one run. */
    private record Run(double mbPerS, double cpuSPerGb) {}

    /** With TLS, records of 1 KiB alone are measured, beside Apache Kafka 4.4.0. */
    private final boolean isEncrypted;
    private int topics;

    /** @param isEncrypted whether all connections use TLS, those between nodes included */
    ThroughputPart(boolean isEncrypted) {
        this.isEncrypted = isEncrypted;
    }

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        ClientProtocol protocol = isEncrypted ? ClientProtocol.tls(directory)
                : ClientProtocol.plaintext(directory);
        List<Shape> shapes = isEncrypted ? List.of(SHAPES.get(1)) : SHAPES;
        String prefix = isEncrypted ? "tls_" : "";
        try (ClusterComparison clusterComparison = start(directory, protocol);
                ClientTool client = ClientTool.start();
                FullPageCache cache = new FullPageCache(directory)) {
            Environment environment = new Environment(directory, client, cache, protocol);
            for (int round = 0; round < WARM_UP_ROUNDS; round++)
                for (Shape shape : shapes)
                    clusterComparison.warmUp(cluster -> written(cluster, environment, shape));
            for (Shape shape : shapes) {
                put(figures, prefix + "produce_" + shape.name(),
                        clusterComparison.measure(cluster -> written(cluster, environment, shape)));
                Shape all = shape.times(READ_TIMES);
                String topic = "read-" + shape.name();
                clusterComparison.warmUp(cluster -> write(cluster, environment, topic, all));
                clusterComparison.warmUp(cluster -> read(cluster, environment, topic, all));
                put(figures, prefix + "consume_" + shape.name(),
                        clusterComparison.measure(cluster -> read(cluster, environment, topic, all)));
                clusterComparison.warmUp(cluster -> delete(cluster, protocol, topic));
                TopicFiles.awaitGone(topic, directory);
            }
        }
    }

    private ClusterComparison start(Path directory, ClientProtocol protocol) throws Exception {
        if (!isEncrypted)
            return ClusterComparison.start(directory, SETTINGS);
        String settings = SETTINGS + "\n" + protocol.nodeSettings();
        return ClusterComparison.start(ChosenServers.create(directory.resolve("tidemark"), 3, settings),
                KafkaCluster.format(directory.resolve("kafka"), ChosenServers.KAFKA_JARS, 3, settings)
                        .withClientSettings(protocol.clientSettings()),
                false);
    }

    private static void put(Figures figures, String name, List<Pair<Run>> rounds) {
        figures.put(name + "_mb_per_s", rounds, Run::mbPerS);
        figures.put(name + "_cpu_s_per_gb", rounds, Run::cpuSPerGb);
    }

    private Run written(ServerCluster cluster, Environment environment, Shape shape) throws Exception {
        String topic = shape.name() + "-" + topics++;
        Run run = write(cluster, environment, topic, shape);
        delete(cluster, environment.protocol, topic);
        TopicFiles.awaitGone(topic, environment.directory);
        return run;
    }

    private static Run write(ServerCluster cluster, Environment environment, String topic, Shape shape)
            throws Exception {
        CreatedTopics.create(cluster.bootstrapServers(), List.of(topic), PARTITIONS, 3,
                environment.protocol.clientSettings());
        environment.settle();
        double before = ProcessCost.of(cluster).cpuS();
        double mbPerS = environment.client.produce(cluster.bootstrapServers(), topic, shape.records(),
                Payloads.write(environment.directory, shape.bytes()), environment.protocol.file(),
                shape.compression());
        return run(cluster, before, shape, mbPerS);
    }

    private static Run read(ServerCluster cluster, Environment environment, String topic, Shape shape)
            throws Exception {
        double before = ProcessCost.of(cluster).cpuS();
        double mbPerS = environment.client.consume(cluster.bootstrapServers(), topic, shape.records(),
                environment.protocol.file());
        return run(cluster, before, shape, mbPerS);
    }

    private static Run run(ServerCluster cluster, double cpuSBefore, Shape shape, double mbPerS)
            throws IOException {
        return new Run(mbPerS, (ProcessCost.of(cluster).cpuS() - cpuSBefore) / shape.gigabytes());
    }

    private static Void delete(ServerCluster cluster, ClientProtocol protocol, String topic)
            throws Exception {
        Map<String, Object> settings = new HashMap<>(protocol.clientSettings());
        settings.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers());
        try (Admin admin = Admin.create(settings)) {
            return DiscardedTopics.delete(admin, List.of(topic)).get(60, TimeUnit.SECONDS);
        }
    }
}
