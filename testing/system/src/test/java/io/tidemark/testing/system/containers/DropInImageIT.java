package io.tidemark.testing.system.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.tls.TestAuthority;
import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.BuiltImage;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.Polling;
import io.tidemark.testing.cluster.ShortLivedJvm;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.testcontainers.kafka.ConfluentKafkaContainer;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.utility.DockerImageName;

/** Runs the image in place of apache/kafka, confluentinc/cp-kafka and bitnami/kafka. */
@Tag(Campaign.CLIENTS)
@EnabledIf(value = "io.tidemark.testing.system.containers.ContainersIT#engineAnswers", disabledReason = "No Docker engine answers, or it has no compose plug-in")
@Campaign.Only
class DropInImageIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final List<String> CODECS = List.of("zstd", "snappy", "lz4");
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir
    Path directory;

    static Stream<Arguments> files() {
        return Stream.of(Arguments.of("confluent-plain", "PLAINTEXT", 1),
                Arguments.of("apache-plain", "PLAINTEXT", 1), Arguments.of("bitnami", "PLAINTEXT", 2),
                Arguments.of("apache-ssl", "SSL", 1), Arguments.of("separate-controllers", "PLAINTEXT", 6),
                Arguments.of("apache-sasl", "SASL_PLAINTEXT", 1), Arguments.of("apache-file", "SSL", 1),
                Arguments.of("confluent-scram", "SASL_SSL", 1), Arguments.of("three-nodes", "SSL", 3))
                .limit(Campaign.isRunning() ? Long.MAX_VALUE : 5);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("files")
    void aComposeFileServesTheHostAndKeepsItsData(String name, SecurityProtocol protocol, int nodes)
            throws Exception {
        List<Integer> ports = FreePorts.take(3);
        Map<String, Object> client = new ComposeSecrets(directory.resolve("secrets"))
                .client("localhost:" + ports.getFirst(), protocol);
        try (InputStream file = getClass().getResourceAsStream("/compose/" + name + ".yml")) {
            Files.copy(Objects.requireNonNull(file), directory.resolve("docker-compose.yml"));
        }
        String project = "tidemark-" + UUID.randomUUID();
        Command compose = Command.in(directory, "docker", "compose", "-p", project)
                .withEnvironment(
                        Map.of("IMAGE", BuiltImage.name(), "CLUSTER_ID", ComposedCluster.CLUSTER_ID,
                                "HEAP_OPTS", ShortLivedJvm.containerOptions(), "PORT_1",
                                "" + ports.get(0), "PORT_2", "" + ports.get(1), "PORT_3", "" + ports.get(2)));
        try {
            compose.with("up", "-d").output();
            awaitHealthy(compose, project, nodes);
            write(client);
            assertThat(compose.with("logs").output()).doesNotContain("persistent volume",
                    TestAuthority.PASSWORD);
            // The first removes the anonymous volumes, which the second would only orphan.
            compose.with("rm", "--stop", "--force", "-v").output();
            compose.with("down").output();
            compose.with("up", "-d").output();
            assertThat(read(client)).isEqualTo(CODECS);
        } finally {
            compose.with("down", "--volumes", "--timeout", "0").output();
        }
    }

    private void awaitHealthy(Command compose, String project, int nodes) throws Exception {
        Command healthy = Command.in(directory, "docker", "ps", "--quiet", "--filter", "health=healthy",
                "--filter",
                "label=com.docker.compose.project=" + project);
        long end = System.nanoTime() + PATIENCE.toNanos();
        for (Polling polling = new Polling(); healthy.output().lines().count() < nodes; polling.pause()) {
            if (System.nanoTime() > end)
                throw new AssertionError("Not all nodes are healthy: " + compose.with("logs").output());
        }
    }

    @Test
    void bothClassesOfTestcontainersStartIt() throws Exception {
        DockerImageName image = DockerImageName.parse(BuiltImage.name());
        try (KafkaContainer apache = new KafkaContainer(image.asCompatibleSubstituteFor("apache/kafka"));
                ConfluentKafkaContainer confluent = new ConfluentKafkaContainer(
                        image.asCompatibleSubstituteFor("confluentinc/cp-kafka"))) {
            apache.start();
            confluent.start();
            for (String servers : List.of(apache.getBootstrapServers(), confluent.getBootstrapServers())) {
                write(Map.of("bootstrap.servers", servers));
                assertThat(read(Map.of("bootstrap.servers", servers))).isEqualTo(CODECS);
            }
            assertThat(apache.getLogs()).contains("/var/lib/tidemark is not on a persistent volume");
            assertThat(apache.execInContainer("sh", "-c", "cat /proc/[0-9]*/maps").getStdout())
                    .contains("lib/node.aot");
        }
    }

    @Test
    void argumentsAreACommandOfOursOrAnyProgram() throws Exception {
        Command run = Command.in(directory, "docker", "run", "--rm", BuiltImage.name());
        assertThat(run.with("groups", "--help").output()).startsWith("Usage: tidemark groups");
        assertThat(run.with("tidemark", "--version").output()).startsWith("tidemark ");
        assertThat(run
                .with("sh", "-c",
                        "touch /etc/tidemark/server.properties; KAFKA_NODE_ID=2 /etc/kafka/docker/run")
                .run(PATIENCE).exitCode()).isEqualTo(2);
    }

    private static void write(Map<String, Object> client) throws Exception {
        for (String codec : CODECS) {
            Map<String, Object> settings = new HashMap<>(client);
            settings.put("compression.type", codec);
            try (var producer = new KafkaProducer<>(settings, new StringSerializer(),
                    new StringSerializer())) {
                producer.send(new ProducerRecord<>(ORDERS.topic(), codec)).get();
            }
        }
    }

    private static List<String> read(Map<String, Object> client) throws InterruptedException {
        List<String> values = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(ORDERS));
            consumer.seekToBeginning(List.of(ORDERS));
            ComposedCluster.await("the records are read", () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(each -> values.add(each.value()));
                return values.size() >= CODECS.size();
            });
        }
        return values;
    }
}
