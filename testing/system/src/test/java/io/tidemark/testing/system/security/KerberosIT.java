package io.tidemark.testing.system.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.sasl.LoginExchange;
import io.tidemark.common.sasl.LoginOrigin;
import io.tidemark.common.sasl.LoginProgress;
import io.tidemark.common.sasl.NodeLogin;
import io.tidemark.common.sasl.SaslToken;
import io.tidemark.common.sasl.ServerLogin;
import io.tidemark.common.sasl.ServerMechanisms;
import io.tidemark.common.system.OsDisk;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.NodeHosts;
import io.tidemark.testing.cluster.Polling;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.security.sasl.SaslException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes, clients and commands with a real KDC, configured as a Kafka installation is. */
@Timeout(300)
@SuppressWarnings("try") // An interrupt fails the test.
class KerberosIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final int NODES = 2;
    private static final int SESSION_MS = 5_000;
    private static final String SERVICE = "kafka/localhost";
    private static final String SERVICE_NAME = "sasl.kerberos.service.name=kafka\n";
    private static final String JAAS = "listener.name.plaintext.gssapi.sasl.jaas.config=";
    private static final String SETTINGS = SERVICE_NAME + """
            listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT
            inter.broker.listener.name=PLAINTEXT
            sasl.kerberos.principal.to.local.rules=RULE:[2:$1](kafka)s/.*/node/,RULE:[1:$1](Ann|bob)/L
            sasl.kerberos.ticket.renew.window.factor=0.00001
            authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
            super.users=User:node;User:ann
            connections.max.reauth.ms=""" + SESSION_MS;

    @TempDir
    Path directory;

    /** Starts the nodes with the flags in KAFKA_OPTS. */
    private record WithOptions(String flags) implements NodeHosts {
        @Override
        public String address(int node) {
            return "localhost";
        }

        @Override
        public List<String> inside(int node, List<String> command) {
            return Stream.concat(Stream.of("env", "KAFKA_OPTS=" + flags), command.stream()).toList();
        }
    }

    @Test
    void controllersBrokersClientsAndCommandsLogInByKerberos() throws Exception {
        try (TestKdc kdc = new TestKdc(directory)) {
            String ann = kdc.add("Ann");
            Path jaas = Files.writeString(directory.resolve("jaas.conf"),
                    "KafkaServer { %s };\nKafkaClient { %s };".formatted(kdc.add(SERVICE), ann));
            String flags = "-javaagent:of-kafka.jar -Djava.security.auth.login.config=%s -Djava.security.krb5.conf=%s"
                    .formatted(jaas, kdc.configuration());
            try (TidemarkCluster cluster = TidemarkCluster.create(directory,
                    node -> directory.resolve("data-" + node),
                    LAUNCHER, NODES, _ -> TidemarkCluster.PATIENT + SETTINGS, new WithOptions(flags))) {
                cluster.startAll();
                writeUntilReauthenticated(client(cluster, ann));

                assertThat(listTopics(cluster, flags, "").out()).contains("orders");
                assertThat(listTopics(cluster, flags,
                        "sasl.kerberos.service.name=other\nrequest.timeout.ms=1000\ndefault.api.timeout.ms=1000")
                        .err())
                        .contains("the KDC needs the principal SERVICE/HOST");
                assertThat(listTopics(cluster, flags, "sasl.jaas.config=" + ann.replace(".keytab", "")).err())
                        .contains("the keytab cannot be read");
                assertThatThrownBy(() -> createTopic(client(cluster, kdc.add("bob"))))
                        .hasMessageContaining("User:bob may not");
                assertThatThrownBy(() -> createTopic(client(cluster, kdc.add("eve"))))
                        .hasCauseInstanceOf(SaslAuthenticationException.class);
                assertThat(Files.readString(cluster.output(1)) + Files.readString(cluster.output(2)))
                        .contains("no rule of sasl.kerberos.principal.to.local.rules maps eve@");
            }
        }
    }

    private Command.Ended listTopics(TidemarkCluster cluster, String flags, String setting) throws Exception {
        Path file = Files.writeString(directory.resolve("client.properties"),
                "security.protocol=SASL_PLAINTEXT\n" + SERVICE_NAME + setting);
        return Command.in(directory, LAUNCHER.toString(), "topics", "list", "--bootstrap-server",
                cluster.bootstrapServers(), "--command-config", file.toString())
                .withEnvironment(Map.of("KAFKA_OPTS", flags)).run(PATIENCE);
    }

    private static Map<String, Object> client(TidemarkCluster cluster, String jaas) {
        return Map.of("bootstrap.servers", cluster.bootstrapServers(), "security.protocol", "SASL_PLAINTEXT",
                "sasl.kerberos.service.name", "kafka", "sasl.jaas.config", jaas);
    }

    private static void createTopic(Map<String, Object> client) throws Exception {
        try (Admin admin = Admin.create(client)) {
            admin.createTopics(List.of(new NewTopic("orders", NODES, (short) NODES)
                    .configs(Map.of("min.insync.replicas", String.valueOf(NODES))))).all().get();
        }
    }

    /** Each record is acknowledged only after the other broker has fetched it. */
    private static void writeUntilReauthenticated(Map<String, Object> client) throws Exception {
        createTopic(client);
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(client, new StringSerializer(),
                new StringSerializer())) {
            Polling polling = new Polling();
            while (producer.metrics().values().stream().noneMatch(
                    metric -> metric.metricName().name().equals("successful-reauthentication-total")
                            && (double) metric.metricValue() > 0)) {
                polling.pause();
                for (int partition = 0; partition < NODES; partition++)
                    producer.send(new ProducerRecord<>("orders", partition, null, "x")).get();
            }
        }
    }

    @Test
    void theUsualMistakesAreReportedWithTheirRemedies() throws Exception {
        try (TestKdc kdc = new TestKdc(directory)) {
            String line = JAAS + kdc.add(SERVICE) + "\n";
            assertRefused(line.replace(".keytab", ""), "the keytab cannot be read");
            assertRefused(line.replace("storeKey=true", ""), "set storeKey=true");
            assertRefused(JAAS + kdc.add("ann"), "is not of the form SERVICE/HOST@REALM");
            assertRefused(line + "sasl.kerberos.principal.to.local.rules=RULE:x", "Invalid rule: RULE:x");
            assertThatThrownBy(() -> login(line))
                    .hasMessageContaining("sasl.kerberos.service.name is not set");

            try (ServerMechanisms server = server(line); NodeLogin client = login(SERVICE_NAME + line)) {
                kdc.changeKeys(SERVICE);
                assertThat(logIn(client, server)).asString().contains("the keytab is older than the key");
            }
            assertRefused(line, "the keytab is older than the key");
        }
    }

    @Test
    void ticketsAndKeysOutliveAFailedRenewal() throws Exception {
        String settings = SERVICE_NAME + "sasl.kerberos.ticket.renew.window.factor=0\n";
        ServerMechanisms server;
        NodeLogin client;
        try (TestKdc kdc = new TestKdc(directory)) {
            settings += JAAS + kdc.add(SERVICE);
            server = server(settings);
            client = login(settings);
            assertThat(logIn(client, server)).isInstanceOf(LoginProgress.Complete.class);
        }
        try (server; client) {
            assertThat(logIn(client, server)).isInstanceOf(LoginProgress.Complete.class);
        }
        assertRefused(settings, "check that the KDC in krb5.conf can be reached");
    }

    private static LoginProgress logIn(NodeLogin client, ServerMechanisms server) throws SaslException {
        LoginExchange exchange = client.begin("localhost");
        ServerLogin login = server.find("GSSAPI").orElseThrow().begin(LoginOrigin.LOCAL);
        LoginProgress progress = login.evaluate(exchange.begin());
        while (progress instanceof LoginProgress.Challenge(SaslToken token))
            progress = login.evaluate(exchange.respond(token.bytes()));
        return progress;
    }

    private void assertRefused(String settings, String remedy) {
        assertThatThrownBy(() -> server(settings)).isInstanceOf(ConfigException.class)
                .hasMessageContaining(remedy);
    }

    private ServerMechanisms server(String settings) throws Exception {
        return ServerMechanisms.of(new DynamicBrokerConfig(config(settings), Map.of(), Map.of()), "PLAINTEXT",
                ClusterImage.EMPTY::access);
    }

    private NodeLogin login(String settings) throws Exception {
        return NodeLogin.of(config(settings), "PLAINTEXT", "GSSAPI");
    }

    private NodeConfig config(String settings) throws Exception {
        return new ConfigLoader(OsDisk.INSTANCE, directory)
                .load(Files.writeString(directory.resolve("server.properties"), settings)).config();
    }
}
