package io.tidemark.testing.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.Polling;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The schema registry without a quorum, and on a topic that others have written. */
class RegistryOutageIT {

    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");

    @AutoClose
    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private List<Integer> ports = List.of();

    @Test
    @Timeout(300)
    void theLastNodeServesItsSchemasAndChangesResumeWithTheQuorum(@TempDir Path home) throws Exception {
        ports = FreePorts.take(3);
        try (TidemarkCluster cluster = TidemarkCluster.create(home, node -> home.resolve("data-" + node),
                LAUNCHER, 3,
                node -> "http.listener=http://:" + ports.get(node - 1) + "\n")) {
            cluster.startAll();
            assertThat(untilAvailable(register(1, "int"))).contains("\"id\":1,");
            assertThat(untilAvailable(get(3, "/subjects/s/versions"))).isEqualTo("[1]");

            cluster.process(1).kill();
            cluster.process(2).kill();

            assertThat(send(register(3, "long")).statusCode()).isEqualTo(500);
            assertThat(send(get(3, "/schemas/ids/1/schema")).body()).isEqualTo("\"int\"");
            assertThat(send(get(3, "/subjects")).body()).isEqualTo("[\"s\"]");
            assertThat(send(register(3, "int")).body()).contains("\"id\":1,");

            cluster.launch(1);
            cluster.start(2);

            assertThat(untilAvailable(register(2, "long"))).contains("\"id\":2,");
            assertThat(untilAvailable(get(3, "/schemas/ids/2/schema"))).isEqualTo("\"long\"");
        }
    }

    @Test
    @Timeout(300)
    void aProducerCreatesAUsableTopicAndTheStatusReportsItsInvalidRecord(@TempDir Path home)
            throws Exception {
        ports = FreePorts.take(1);
        try (TidemarkCluster cluster = TidemarkCluster.create(home, LAUNCHER, 1,
                "auto.create.topics.enable=true\nhttp.listener=http://:" + ports.getFirst() + "\n")) {
            cluster.startAll();
            try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                    Map.of("bootstrap.servers", cluster.bootstrapServers()), new StringSerializer(),
                    new StringSerializer())) {
                producer.send(new ProducerRecord<>("_schemas", "no", "JSON")).get();
            }

            assertThat(untilAvailable(register(1, "int"))).contains("\"id\":1,");
            InProcessCommand.await(cluster, status -> status.out().contains("records that are malformed"),
                    "cluster",
                    "status");
        }
    }

    private HttpRequest.Builder get(int node, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports.get(node - 1) + path));
    }

    private HttpRequest.Builder register(int node, String type) {
        return get(node, "/subjects/s/versions").header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"schema\":\"\\\"" + type + "\\\"\"}"));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Repeats a request as long as the node reports an outage; the test's timeout bounds that. */
    private String untilAvailable(HttpRequest.Builder request) throws Exception {
        for (Polling polling = new Polling();; polling.pause()) {
            HttpResponse<String> response = send(request);
            if (response.statusCode() < 500)
                return response.body();
        }
    }
}
