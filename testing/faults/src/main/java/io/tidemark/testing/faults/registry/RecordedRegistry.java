package io.tidemark.testing.faults.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.testing.faults.machine.ClusterEndpoint;
import io.tidemark.testing.faults.registry.RegistryOperation.Entry;
import io.tidemark.testing.faults.registry.RegistryOperation.Kind;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Calls the registry of any node, and keeps the history. Thread-safe. */
final class RecordedRegistry implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY).build();
    private final ClusterEndpoint cluster;
    private final Queue<RegistryOperation> history = new ConcurrentLinkedQueue<>();
    private final long originNanos = System.nanoTime();

    RecordedRegistry(ClusterEndpoint cluster) {
        this.cluster = cluster;
    }

    RegistryOperation call(int node, Kind kind, Entry asked) throws InterruptedException {
        long startNanos = System.nanoTime() - originNanos;
        Entry entry = asked;
        int status;
        try {
            HttpResponse<String> response = http.send(request(node, kind, asked),
                    HttpResponse.BodyHandlers.ofString());
            status = response.statusCode();
            if (status == RegistryOperation.OK)
                entry = answered(kind, asked, JSON.readTree(response.body()));
        } catch (IOException e) {
            status = RegistryOperation.NO_RESPONSE;
        }
        RegistryOperation operation = new RegistryOperation(kind, node, entry, status, startNanos,
                System.nanoTime() - originNanos);
        history.add(operation);
        return operation;
    }

    private HttpRequest request(int node, Kind kind, Entry entry) {
        String versions = "/subjects/" + entry.subject() + "/versions";
        String version = versions + "/" + entry.version();
        return switch (kind) {
            case REGISTER -> to(node, versions).header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers
                            .ofString(JSON.createObjectNode().put("schema", entry.schema()).toString()))
                    .build();
            case SOFT_DELETE -> to(node, version).DELETE().build();
            case HARD_DELETE -> to(node, version + "?permanent=true").DELETE().build();
            case READ_ID -> to(node, "/schemas/ids/" + entry.id()).build();
            case READ_VERSION -> to(node, version).build();
        };
    }

    private HttpRequest.Builder to(int node, String path) {
        return cluster.httpRequest(node, path).timeout(TIMEOUT);
    }

    private static Entry answered(Kind kind, Entry asked, JsonNode body) {
        return switch (kind) {
            case REGISTER -> new Entry(asked.subject(), body.path("version").asInt(), body.path("id").asInt(),
                    asked.schema());
            case READ_ID ->
                new Entry(asked.subject(), asked.version(), asked.id(), body.path("schema").asText());
            case READ_VERSION -> new Entry(asked.subject(), asked.version(), body.path("id").asInt(),
                    body.path("schema").asText());
            case SOFT_DELETE, HARD_DELETE -> asked;
        };
    }

    List<RegistryOperation> history() {
        return List.copyOf(history);
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
