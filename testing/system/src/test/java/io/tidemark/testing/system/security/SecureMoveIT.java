package io.tidemark.testing.system.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.tls.TestAuthority;
import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.SteadyProducer;
import io.tidemark.testing.cluster.SystemCommand;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.cluster.WrittenRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * Moves three nodes from plaintext to SASL_SSL in the steps of {@code docs/operations/security.md}, and then exchanges
 * their certificates, while a producer writes that has the timeouts and retries of Kafka's client. No send may fail.
 */
@Tag(Campaign.PROCESSES)
@Campaign.Only
class SecureMoveIT {
    private static final int NODES = 3;
    private static final int PARTITIONS = 3;
    private static final int PATIENCE_S = 60;
    private static final String LAUNCHER = ChosenServers.script("tidemark").toString();
    private static final String PASSWORD = "of-a-test";
    private static final String NEW_KEYS = "Reloaded the keys of the listener CLIENTS; new connections use them";

    /** The lines that are the same in all steps. */
    private static final String OFFER = """
            listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CLIENTS:SASL_SSL,BROKERS:SSL,CONTROLLER:SSL
            listener.name.brokers.ssl.client.auth=required
            sasl.enabled.mechanisms=SCRAM-SHA-512
            """;
    private static final String AUTHORIZER = """
            inter.broker.listener.name=BROKERS
            authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
            """;

    /** The steps of the move, each with its lines. */
    private enum Step {
        OFFER_TLS("""
                controller.listener.tls=accepted
                inter.broker.listener.name=PLAINTEXT
                """),
        USE_TLS(AUTHORIZER + """
                controller.listener.tls=preferred
                super.users=User:ann;User:CN=node;User:ANONYMOUS
                allow.everyone.if.no.acl.found=true
                """),
        REQUIRE_TLS(AUTHORIZER + "super.users=User:ann;User:CN=node\n");

        private final String lines;

        Step(String lines) {
            this.lines = lines;
        }
    }

    @TempDir
    Path directory;

    private final TestAuthority authority = new TestAuthority("authority");

    @Test
    void noSendFailsWhileNodesMoveToLoginsAndGetNewCertificates(TestReporter reporter) throws Exception {
        List<Integer> ports = FreePorts.take(2 * NODES);
        try (TidemarkCluster cluster = TidemarkCluster.create(directory.toAbsolutePath(),
                Path.of(LAUNCHER), NODES, "min.insync.replicas=2\n")) {
            cluster.startAll();
            Map<String, Object> plain = Map.of("bootstrap.servers", cluster.bootstrapServers());
            Map<String, Object> secured = secured(ports);
            createTopics(plain);
            try (SteadyProducer writer = writer(plain, "before")) {
                restartAll(cluster, ports, Step.OFFER_TLS, plain);
                addUser(plain);
                restartAll(cluster, ports, Step.USE_TLS, plain);
                requireAll(writer, plain, "before", reporter);
            }
            try (SteadyProducer writer = writer(secured, "after")) {
                restartAll(cluster, ports, Step.REQUIRE_TLS, secured);
                for (int node : cluster.nodes())
                    exchangeCertificate(cluster, node);
                awaitWell(secured);
                requireAll(writer, secured, "after", reporter);
            }
        }
    }

    private static SteadyProducer writer(Map<String, Object> connection, String topic) {
        return new SteadyProducer(connection, topic, PARTITIONS, SteadyProducer.DEFAULT_REQUEST_TIMEOUT_MS);
    }

    private static void requireAll(SteadyProducer writer, Map<String, Object> connection, String topic,
            TestReporter reporter) throws InterruptedException {
        writer.finish();
        reporter.publishEntry(topic, writer.acknowledged() + " records, longest pauses in ms: "
                + writer.longestPausesMs().values());
        assertThat(writer.failures()).isEmpty();
        assertThat(WrittenRecords.read(connection, topic, PARTITIONS).compare(writer.acknowledgedNumbers()))
                .isEmpty();
    }

    private static void createTopics(Map<String, Object> plain) throws Exception {
        try (Admin admin = Admin.create(plain)) {
            admin.createTopics(List.of(new NewTopic("before", PARTITIONS, (short) NODES),
                    new NewTopic("after", PARTITIONS, (short) NODES))).all()
                    .get(PATIENCE_S, TimeUnit.SECONDS);
        }
    }

    private static void addUser(Map<String, Object> plain) throws Exception {
        try (Admin admin = Admin.create(plain)) {
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("ann",
                    new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), PASSWORD))).all()
                    .get(PATIENCE_S, TimeUnit.SECONDS);
        }
    }

    /** Returns what clients need at the end of the move. */
    private Map<String, Object> secured(List<Integer> ports) {
        String servers = ports.subList(0, NODES).stream().map(port -> "127.0.0.1:" + port)
                .collect(Collectors.joining(","));
        return Map.of("bootstrap.servers", servers, "security.protocol", "SASL_SSL", "ssl.truststore.type",
                "PEM", "ssl.truststore.certificates", authority.pem().replace("\r", ""), "sasl.mechanism",
                "SCRAM-SHA-512", "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"ann\" password=\""
                        + PASSWORD + "\";");
    }

    private void restartAll(TidemarkCluster cluster, List<Integer> ports, Step step,
            Map<String, Object> client) throws Exception {
        for (int node : cluster.nodes()) {
            configure(cluster, ports, step, node);
            assertThat(cluster.process(node).terminate()).isZero();
            cluster.start(node);
            awaitWell(client);
        }
    }

    private void configure(TidemarkCluster cluster, List<Integer> ports, Step step, int node)
            throws IOException {
        Path file = cluster.directory(node).resolve("server.properties");
        Path first = cluster.directory(node).resolve("first.properties");
        if (!Files.exists(first))
            Files.writeString(first, Files.readString(file)
                    + authority.settings(cluster.directory(node), authority.issue("CN=node")));
        String listeners = "listeners=CONTROLLER://127.0.0.1:%d,CLIENTS://127.0.0.1:%d,BROKERS://127.0.0.1:%d"
                .formatted(cluster.controllerPort(node), ports.get(node - 1), ports.get(NODES + node - 1));
        if (step != Step.REQUIRE_TLS)
            listeners += ",PLAINTEXT://127.0.0.1:" + cluster.clientPort(node);
        Files.writeString(file,
                Files.readString(first).replaceAll("(?m)^listeners=.*$", listeners) + OFFER + step.lines);
    }

    /** Waits as an operator does. */
    private void awaitWell(Map<String, Object> client) throws IOException {
        String lines = client.entrySet().stream()
                .map(each -> each.getKey() + "=" + String.valueOf(each.getValue()).replace("\n", "\\n"))
                .collect(Collectors.joining("\n"));
        Path file = Files.writeString(directory.resolve("client.properties"), lines);
        SystemCommand.run(List.of(LAUNCHER, "cluster", "status", "--wait", "180s", "--command-config",
                file.toString()));
    }

    private void exchangeCertificate(TidemarkCluster cluster, int node) throws Exception {
        Files.writeString(cluster.directory(node).resolve("keys.pem"),
                TestAuthority.pem(authority.issue("CN=node")));
        cluster.process(node).await("node " + node + " uses its new certificate", () -> {
            try {
                return Files.readString(cluster.output(node)).contains(NEW_KEYS);
            } catch (IOException e) {
                throw new java.io.UncheckedIOException(e);
            }
        });
    }
}
