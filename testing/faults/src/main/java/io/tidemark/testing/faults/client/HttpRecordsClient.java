package io.tidemark.testing.faults.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.testing.faults.machine.ClusterEndpoint;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

/** Calls the routes for records of any broker, and counts the statuses. It repeats no request. Thread-safe. */
public final class HttpRecordsClient implements AutoCloseable {
    /** The line of a node's properties file that switches these routes on. */
    public static final String SETTINGS = "http.records.enable=true\n";
    public static final int OK = 200;

    /** Longer than a node waits for a leader, so that its own errors arrive. */
    private static final Duration TIMEOUT = Duration.ofSeconds(25);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final ObjectMapper JSON = new ObjectMapper();

    public record JsonResponse(int status, JsonNode body) {}

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY).connectTimeout(CONNECT_TIMEOUT).build();
    private final ClusterEndpoint cluster;
    private final Map<Integer, Long> statuses = new ConcurrentSkipListMap<>();
    private final AtomicLong unanswered = new AtomicLong();

    public HttpRecordsClient(ClusterEndpoint cluster) {
        this.cluster = cluster;
    }

    /** Returns the broker whose turn it is. Successive turns have different brokers. */
    public int broker(int turn) {
        List<Integer> brokers = cluster.brokers();
        return brokers.get(Math.floorMod(turn, brokers.size()));
    }

    /** Posts a body as JSON; throws an {@link IOException} if no response comes. */
    public JsonResponse post(int broker, String path, String contentType, Map<String, ?> body)
            throws IOException, InterruptedException {
        HttpRequest request = cluster.httpRequest(broker, path).timeout(TIMEOUT)
                .header("Content-Type", contentType)
                .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body))).build();
        try {
            HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
            statuses.merge(response.statusCode(), 1L, Long::sum);
            return new JsonResponse(response.statusCode(), JSON.readTree(response.body()));
        } catch (IOException e) {
            unanswered.incrementAndGet();
            throw e;
        }
    }

    /** Describes the results of all calls. */
    public String totals() {
        return "HTTP statuses " + statuses + ", " + unanswered + " calls without a response";
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
