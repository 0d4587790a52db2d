package io.tidemark.testing.bench;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.KafkaCluster;
import io.tidemark.testing.cluster.Namespaces;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.ServerProcess;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;

/** Creates clusters of combined nodes with default settings, of Tidemark or Apache Kafka. */
public final class Clusters {
    private static final int PATIENCE_S = 90;
    private static final int POLL_MS = 5;

    private Clusters() {}

    /** The launcher of the built distribution. */
    public static Path launcher() {
        return ChosenServers.script("tidemark");
    }

    public static TidemarkCluster tidemark(Path directory, int nodes) throws IOException {
        return TidemarkCluster.create(directory.resolve("tidemark"), launcher(), nodes, "");
    }

    static TidemarkCluster tidemark(Path directory, int nodes, Namespaces namespaces) throws IOException {
        return TidemarkCluster.create(directory.resolve("tidemark"), launcher(), nodes, "", namespaces);
    }

    public static KafkaCluster kafka(Path directory, int nodes) throws Exception {
        return kafka(directory, nodes, "");
    }

    /** As {@link #kafka(Path, int)}, with additional lines for each node's properties file. */
    public static KafkaCluster kafka(Path directory, int nodes, String settings) throws Exception {
        return KafkaCluster.format(directory.resolve("kafka"), ChosenServers.KAFKA_JARS, nodes, settings);
    }

    public static Admin admin(String bootstrapServers) {
        return admin(bootstrapServers, Map.of());
    }

    /** As {@link #admin(String)}, with what a client needs beside the address. */
    public static Admin admin(String bootstrapServers, Map<String, Object> clientSettings) {
        Map<String, Object> settings = new HashMap<>(clientSettings);
        settings.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
        settings.put(AdminClientConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, 200);
        return Admin.create(settings);
    }

    /** Closes a cluster, and waits until its nodes have ended, so that their files can be deleted. */
    public static void closeAndAwait(ServerCluster cluster) throws Exception {
        List<ServerProcess> processes = cluster.nodes().stream().map(cluster::process).toList();
        cluster.close();
        for (ServerProcess each : processes)
            each.awaitEnd();
    }

    /** Waits until a client sees all nodes in the cluster. */
    public static void awaitAllServe(ServerCluster cluster) throws Exception {
        long end = System.nanoTime() + PATIENCE_S * 1_000_000_000L;
        try (Admin admin = admin(cluster.bootstrapServers())) {
            while (admin.describeCluster().nodes().get(PATIENCE_S, TimeUnit.SECONDS).size() < cluster
                    .size()) {
                if (System.nanoTime() > end)
                    throw new AssertionError("not all nodes are in the cluster after " + PATIENCE_S + " s");
                Pause.ms(POLL_MS);
            }
        }
    }
}
