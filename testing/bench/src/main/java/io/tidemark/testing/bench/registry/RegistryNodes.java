package io.tidemark.testing.bench.registry;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A running cluster with HTTP listeners, and calls to them over connections that stay open. Thread-safe. */
final class RegistryNodes implements AutoCloseable {
    static final ObjectMapper JSON = new ObjectMapper();

    private static final int TIMEOUT_MS = 60_000;

    private final List<Integer> httpPorts;
    private final List<Integer> metricsPorts;
    private final TidemarkCluster cluster;

    RegistryNodes(Path directory, int nodes) throws Exception {
        httpPorts = FreePorts.take(nodes);
        metricsPorts = FreePorts.take(nodes);
        cluster = TidemarkCluster.create(directory, node -> directory.resolve("data-" + node),
                Clusters.launcher(), nodes,
                node -> "http.listener=http://127.0.0.1:" + httpPorts.get(node - 1)
                        + "\nmetrics.listener=127.0.0.1:"
                        + metricsPorts.get(node - 1) + "\n" + (nodes > 1 ? LoadTopic.NODE_SETTINGS : ""));
        try {
            cluster.startAll();
        } catch (Exception | AssertionError e) {
            cluster.close();
            throw e;
        }
    }

    TidemarkCluster cluster() {
        return cluster;
    }

    /** Registers an Avro schema, and returns its id. */
    int register(int node, String subject, String schema) throws IOException {
        URLConnection connection = open(httpPorts.get(node - 1), "/subjects/" + subject + "/versions");
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setDoOutput(true);
        JSON.writeValue(connection.getOutputStream(), Map.of("schema", schema));
        return JSON.readTree(read(connection)).required("id").asInt();
    }

    /** Returns the text of the schema with an id. */
    String lookUp(int node, int id) throws IOException {
        return JSON.readTree(read(open(httpPorts.get(node - 1), "/schemas/ids/" + id))).required("schema")
                .asText();
    }

    /** Returns the value of a metric for the memory budget {@code schemas}. */
    double budgetMetric(int node, String name) throws IOException {
        String line = read(open(metricsPorts.get(node - 1), "/metrics")).lines()
                .filter(each -> each.startsWith(name + "{") && each.contains("\"schemas\"")).findAny()
                .orElseThrow(() -> new IOException("The node has no metric " + name));
        return Double.parseDouble(line.substring(line.lastIndexOf(' ')));
    }

    private static URLConnection open(int port, String path) throws IOException {
        URLConnection connection = URI.create("http://127.0.0.1:" + port + path).toURL()
                .openConnection(Proxy.NO_PROXY);
        connection.setReadTimeout(TIMEOUT_MS);
        return connection;
    }

    private static String read(URLConnection connection) throws IOException {
        try (InputStream in = connection.getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        cluster.close();
    }
}
