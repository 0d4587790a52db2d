package io.tidemark.testing.bench.overload;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.host.DistantHosts;
import io.tidemark.testing.bench.host.NodeHeap;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.DirectoryTree;
import io.tidemark.testing.cluster.KafkaCluster;
import io.tidemark.testing.cluster.NodeHosts;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.cluster.flood.FloodClient;
import io.tidemark.testing.cluster.flood.FloodProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;

/**
 * One combination of writers and cluster, measured on new nodes of Tidemark and then of Kafka.
 *
 * @param roundTripMs the round-trip time between two nodes
 * @param shards the shards of Tidemark's nodes
 * @param heap a size for {@code -Xmx} of Tidemark's nodes; empty for their own choice
 * @param megabytes the most that the writers send in the overload
 */
public record OverloadCase(String name, FloodClient client, int writers, int partitions, int roundTripMs,
        int shards, String heap, int megabytes) implements Part {

    /** Each value of each dimension is in a case. The two slow libraries get the cluster with the lowest capacity. */
    public static final List<OverloadCase> ALL = List.of(
            new OverloadCase("librdkafka-1", FloodClient.LIBRDKAFKA, 1, 1, 30, 1, "", 500),
            new OverloadCase("librdkafka-8", FloodClient.LIBRDKAFKA, 8, 1, 0, 1, "256m", 1_500),
            new OverloadCase("librdkafka-64", FloodClient.LIBRDKAFKA, 64, 100, 2, 4, "", 1_000),
            new OverloadCase("kafkajs-8", FloodClient.KAFKAJS, 8, 1, 30, 1, "256m", 400),
            new OverloadCase("kafka-python-8", FloodClient.KAFKA_PYTHON, 8, 1, 30, 4, "", 400),
            new OverloadCase("java-8", FloodClient.JAVA, 8, 100, 0, 4, "256m", 1_000));

    private static final boolean WITH_KAFKA = Boolean.parseBoolean(System.getProperty("kafka", "true"));
    private static final int NODES = 3;
    private static final String SETTINGS = "min.insync.replicas=2\nauto.create.topics.enable=false\n";

    /** Returns the key of one of this case's figures. */
    public String key(String figure) {
        return prefix() + "_" + figure;
    }

    String prefix() {
        return name.replace('-', '_');
    }

    /** With small records, Python and JavaScript would be slower than the cluster. */
    int recordBytes() {
        return client == FloodClient.JAVA ? 1_000 : 10_000;
    }

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        Command program = client.program();
        Duration roundTrip = Duration.ofMillis(roundTripMs);
        Path home = directory.resolve("cluster");
        IntFunction<Path> data = node -> home.resolve("data-" + node);
        try (DistantHosts hosts = new DistantHosts(NodeHeap.limitedTo(heap), roundTrip)) {
            run(TidemarkCluster.create(home, data, Clusters.launcher(), NODES,
                    _ -> SETTINGS + LoadTopic.QUICK_DELETION + "num.shards=" + shards, hosts), program, home,
                    new OverloadFigures(this, "", figures));
        }
        if (!WITH_KAFKA)
            return;
        try (DistantHosts hosts = new DistantHosts(NodeHosts.LOOPBACK, roundTrip)) {
            run(KafkaCluster.format(home, data, ChosenServers.KAFKA_JARS, NODES,
                    SETTINGS + LoadTopic.NODE_SETTINGS, hosts), program, home,
                    new OverloadFigures(this, "_kafka", figures));
        }
        new OverloadFigures(this, "", figures).putRatiosToKafka();
    }

    private void run(ServerCluster cluster, Command program, Path home, OverloadFigures figures)
            throws Exception {
        try (cluster; FloodProcess process = new FloodProcess(program, cluster.bootstrapServers(), home)) {
            cluster.startAll();
            Clusters.awaitAllServe(cluster);
            try (OverloadRun run = new OverloadRun(this, cluster, process, figures)) {
                run.measure(home);
            }
            Clusters.closeAndAwait(cluster);
        }
        DirectoryTree.delete(home);
    }
}
