package io.tidemark.testing.system.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.SystemCommand;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A Prometheus that reads nodes each second. It has the product's alerts twice: as they are, and as a copy whose names
 * begin with {@link #SOON}, and which wait for two seconds where the original waits for minutes.
 */
final class Prometheus implements AutoCloseable {
    static final Path FILES = Path.of(System.getProperty("tidemark.root", "../.."), "deploy", "monitoring");
    /** Replaces the product's name in the names of the alerts that do not wait. */
    static final String SOON = "Soon";

    private static final int PATIENCE_S = 60;
    private static final int POLL_MS = 200;
    private static final int UNAVAILABLE = 503;

    /** One element of a query's result. */
    record Sample(Map<String, String> labels, double value) {}

    private final int port = FreePorts.take(1).getFirst();
    private final HttpClient client = HttpClient.newHttpClient();
    private final ObjectMapper json = new ObjectMapper();
    private final Path output;
    private final Process process;

    /** Starts it, and waits until it answers. */
    Prometheus(Path directory, List<Integer> metricsPorts) throws Exception {
        Files.createDirectories(directory);
        String alerts = Files.readString(FILES.resolve("alerts.yml"));
        Files.writeString(directory.resolve("alerts.yml"), alerts);
        Files.writeString(directory.resolve("soon.yml"), alerts.replace("alert: Tidemark", "alert: " + SOON)
                .replaceAll("for: \\d+[smh]", "for: 2s"));
        Files.writeString(directory.resolve("prometheus.yml"), configuration(metricsPorts));
        output = directory.resolve("prometheus.out");
        process = new ProcessBuilder("prometheus", "--config.file=" + directory.resolve("prometheus.yml"),
                "--storage.tsdb.path=" + directory.resolve("data"),
                "--web.listen-address=127.0.0.1:" + port).redirectErrorStream(true)
                .redirectOutput(output.toFile()).start();
        try {
            await("up{job=\"tidemark\"}", found -> found.size() == metricsPorts.size());
        } catch (Exception | AssertionError failure) {
            process.destroyForcibly();
            throw failure;
        }
    }

    static boolean isInstalled() {
        return SystemCommand.failureOf(List.of("prometheus", "--version")) == null;
    }

    /** The product's example with other nodes, and shorter intervals. */
    private static String configuration(List<Integer> metricsPorts) throws IOException {
        String example = Files.readString(FILES.resolve("prometheus.yml"));
        String targets = metricsPorts.stream().map(each -> "          - 127.0.0.1:" + each + "\n")
                .collect(Collectors.joining());
        return example.substring(0, example.indexOf("          - tidemark-1:"))
                .replace("_interval: 15s", "_interval: 1s")
                .replace("  - alerts.yml", "  - alerts.yml\n  - soon.yml") + targets;
    }

    /** Returns the present result of an expression. */
    List<Sample> query(String expression) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest
                .newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v1/query?query="
                        + URLEncoder.encode(expression, StandardCharsets.UTF_8)))
                .build();
        HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() == UNAVAILABLE)
            throw new ConnectException("Prometheus is starting");
        JsonNode answer = json.readTree(response.body());
        if (!answer.path("status").asText().equals("success"))
            throw new AssertionError(expression + ": " + answer);
        List<Sample> samples = new ArrayList<>();
        for (JsonNode each : answer.path("data").path("result")) {
            Map<String, String> labels = new TreeMap<>();
            each.path("metric").properties()
                    .forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
            samples.add(new Sample(labels, number(each.path("value").path(1).asText())));
        }
        return samples;
    }

    private static double number(String text) {
        return Double.parseDouble(text.replace("Inf", "Infinity"));
    }

    /** Waits until the result of an expression is as expected, and returns it. */
    List<Sample> await(String expression, Predicate<List<Sample>> expected) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        List<Sample> found = List.of();
        while (System.nanoTime() < end) {
            if (!process.isAlive())
                throw new AssertionError("Prometheus has ended:\n" + Files.readString(output));
            try {
                found = query(expression);
                if (expected.test(found))
                    return found;
            } catch (ConnectException starting) {
                // It answers soon.
            }
            Pause.ms(POLL_MS);
        }
        throw new AssertionError("Timed out waiting for " + expression + " to differ from " + found);
    }

    @Override
    public void close() {
        client.close();
        process.destroyForcibly().onExit().join();
    }
}
