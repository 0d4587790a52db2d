package io.tidemark.testing.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.sasl.TokenIssuer;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes whose ports all require a login. Each broker logs in to the others by another mechanism; kafka-clients do
 * by each.
 */
class SaslIT {
    private static final int PATIENCE_MS = 20_000;
    private static final int REPLICAS = 3;
    private static final String TOPIC = "orders";
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final String MODULES = "org.apache.kafka.common.security.";
    private static final String PLAIN = MODULES
            + "plain.PlainLoginModule required username=\"%s\" password=\"%s\";";
    private static final String SCRAM = MODULES
            + "scram.ScramLoginModule required username=\"%s\" password=\"%s\";";
    private static final String OAUTH = MODULES + "oauthbearer.OAuthBearerLoginModule required;";

    /** How node 1, 2 and 3 log in to each other. */
    private static final List<String> BROKERS = List.of("PLAIN", "SCRAM-SHA-512", "OAUTHBEARER");

    @TempDir
    Path directory;

    private final TokenIssuer issuer = new TokenIssuer();

    @Test
    void brokersControllersAndClientsLogInByEachMechanism() throws Exception {
        String keys = issuer.publish(directory.resolve("keys"));
        String nodeToken = token("node");
        String annsToken = token("ann");
        System.setProperty(BrokerSecurityConfigs.ALLOWED_SASL_OAUTHBEARER_URLS_CONFIG, annsToken);
        try (TidemarkCluster cluster = TidemarkCluster.create(directory,
                node -> directory.resolve("node-" + node).resolve("data"), LAUNCHER, REPLICAS,
                node -> TidemarkCluster.PATIENT + settings(BROKERS.get(node - 1), keys, nodeToken))) {
            cluster.startAll();
            Map<String, Object> plain = client(cluster, "PLAIN", PLAIN.formatted("ann", "secret"));
            alter(plain, user("node", ScramMechanism.SCRAM_SHA_512),
                    user("ann", ScramMechanism.SCRAM_SHA_512),
                    user("ann", ScramMechanism.SCRAM_SHA_256));
            createTopic(plain);

            write(plain);
            Map<String, Object> scram = client(cluster, "SCRAM-SHA-512", SCRAM.formatted("ann", "secret"));
            write(scram);
            write(client(cluster, "SCRAM-SHA-256", SCRAM.formatted("ann", "secret")));
            Map<String, Object> oauth = client(cluster, "OAUTHBEARER", OAUTH);
            oauth.put("sasl.oauthbearer.token.endpoint.url", annsToken);
            oauth.put("sasl.login.callback.handler.class",
                    "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler");
            write(oauth);

            alter(plain, new UserScramCredentialDeletion("ann", ScramMechanism.SCRAM_SHA_512));
            assertThatThrownBy(() -> write(scram)).hasCauseInstanceOf(SaslAuthenticationException.class);
            requireCause(cluster, "User:ann has no credential for SCRAM-SHA-512");
        }
    }

    /** Writes an access token to a file, and returns its URL. */
    private String token(String user) throws IOException, JoseException {
        return Files.writeString(directory.resolve("token-" + user), issuer.sign(TokenIssuer.claims(user)))
                .toUri().toString();
    }

    private static String settings(String mechanism, String keys, String token) {
        String users = PLAIN.formatted("node", "secret").replace(";",
                " user_node=\"secret\" user_ann=\"secret\";");
        return """
                listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT
                inter.broker.listener.name=PLAINTEXT
                sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER
                sasl.mechanism.inter.broker.protocol=%s
                sasl.mechanism.controller.protocol=PLAIN
                connections.max.reauth.ms=5000
                listener.name.controller.plain.sasl.jaas.config=%s
                listener.name.plaintext.plain.sasl.jaas.config=%s
                listener.name.plaintext.scram-sha-512.sasl.jaas.config=%s
                listener.name.plaintext.oauthbearer.sasl.jaas.config=%s
                sasl.oauthbearer.jwks.endpoint.url=%s
                sasl.oauthbearer.expected.audience=%s
                sasl.oauthbearer.expected.issuer=%s
                sasl.oauthbearer.token.endpoint.url=%s
                """.formatted(mechanism, users, users, SCRAM.formatted("node", "secret"), OAUTH, keys,
                TokenIssuer.AUDIENCE, TokenIssuer.NAME, token);
    }

    private static Map<String, Object> client(TidemarkCluster cluster, String mechanism, String jaas) {
        return new HashMap<>(Map.of("bootstrap.servers", cluster.bootstrapServers(), "security.protocol",
                "SASL_PLAINTEXT", "sasl.mechanism", mechanism, "sasl.jaas.config", jaas));
    }

    private static UserScramCredentialAlteration user(String name, ScramMechanism mechanism) {
        return new UserScramCredentialUpsertion(name, new ScramCredentialInfo(mechanism, 4096), "secret");
    }

    private static void alter(Map<String, Object> client, UserScramCredentialAlteration... users)
            throws Exception {
        try (Admin admin = Admin.create(client)) {
            admin.alterUserScramCredentials(List.of(users)).all().get(PATIENCE_MS, TimeUnit.MILLISECONDS);
        }
    }

    private static void createTopic(Map<String, Object> client) throws Exception {
        NewTopic topic = new NewTopic(TOPIC, REPLICAS, (short) REPLICAS)
                .configs(Map.of("min.insync.replicas", String.valueOf(REPLICAS)));
        try (Admin admin = Admin.create(client)) {
            admin.createTopics(List.of(topic)).all().get(PATIENCE_MS, TimeUnit.MILLISECONDS);
        }
    }

    /** Writes a record to each partition; it is acknowledged once all brokers have fetched it from each other. */
    private static void write(Map<String, Object> client) throws InterruptedException, ExecutionException {
        Map<String, Object> settings = new HashMap<>(client);
        settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, PATIENCE_MS);
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(settings, new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (int partition = 0; partition < REPLICAS; partition++)
                producer.send(new ProducerRecord<>(TOPIC, partition, null,
                        "x".getBytes(StandardCharsets.UTF_8))).get();
        }
    }

    private static void requireCause(TidemarkCluster cluster, String cause) throws IOException {
        StringBuilder logs = new StringBuilder();
        for (int node : cluster.nodes())
            logs.append(Files.readString(cluster.output(node)));
        assertThat(logs).contains(cause);
    }
}
