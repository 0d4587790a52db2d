package io.tidemark.testing.system.migration;

import io.tidemark.common.tls.TestAuthority;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.KafkaCluster;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Apache Kafka with TLS on all listeners and an authorizer. The brokers and the administrator log in with PLAIN as a
 * super user. The user {@link #USER} logs in with SCRAM, has a quota, and may use what {@link MigrationWorkload} needs.
 */
final class SecuredKafka implements AutoCloseable {
    static final Path KAFKA_4 = ChosenServers.KAFKA_JARS;
    static final Path KAFKA_3 = Path.of(System.getProperty("tidemark.root", "../.."),
            "testing/kafka-3/target/lib");
    static final String USER = "shop";
    static final String PASSWORD = "of-a-test";

    private static final int PATIENCE_S = 120;
    private static final String MODULES = "org.apache.kafka.common.security.";
    private static final String SECURITY = """
            listener.security.protocol.map=CONTROLLER:SSL,SASL_SSL:SASL_SSL
            inter.broker.listener.name=SASL_SSL
            listener.name.controller.ssl.client.auth=required
            sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256
            sasl.mechanism.inter.broker.protocol=PLAIN
            listener.name.sasl_ssl.plain.sasl.jaas.config=%1$splain.PlainLoginModule required \
            username="admin" password="%2$s" user_admin="%2$s";
            listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config=%1$sscram.ScramLoginModule required;
            authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
            super.users=User:admin;User:CN=node
            """.formatted(MODULES, PASSWORD);
    private static final String SMALL_AND_QUICK = TidemarkCluster.FEW_PARTITIONS + """
            default.replication.factor=%1$d
            offsets.topic.replication.factor=%1$d
            transaction.state.log.replication.factor=%1$d
            transaction.state.log.min.isr=%2$d
            share.coordinator.state.topic.replication.factor=%1$d
            share.coordinator.state.topic.min.isr=%2$d
            group.initial.rebalance.delay.ms=0
            log.cleaner.backoff.ms=1000
            log.cleaner.dedupe.buffer.size=4194304
            initial.broker.registration.timeout.ms=240000
            """;

    private final TestAuthority authority = new TestAuthority("authority");
    private final String security;
    private final KafkaCluster cluster;

    private SecuredKafka(Path directory, Path jars, int nodes, String settings) throws Exception {
        security = SECURITY
                + authority.settings(Files.createDirectories(directory), authority.issue("CN=node"));
        cluster = KafkaCluster.format(directory, jars, nodes,
                SMALL_AND_QUICK.formatted(nodes, Math.min(nodes, 2)) + settings);
        for (int node : cluster.nodes())
            secure(properties(node));
        cluster.withClientSettings(adminSettings());
    }

    /** @param settings additional lines for each node's properties file */
    static SecuredKafka start(Path directory, Path jars, int nodes, String settings) throws Exception {
        SecuredKafka kafka = new SecuredKafka(directory, jars, nodes, settings);
        try {
            kafka.cluster.startAll();
            kafka.addUser();
            return kafka;
        } catch (Throwable e) {
            kafka.close();
            throw e;
        }
    }

    /** Gives the properties file of a plaintext node, Kafka's or Tidemark's, the security settings of this cluster. */
    void secure(Path properties) throws IOException {
        Files.writeString(properties, Files.readString(properties).replace("PLAINTEXT://", "SASL_SSL://")
                .replaceAll("(?m)^listener.security.protocol.map=.*\n", "") + security);
    }

    private void addUser() throws Exception {
        try (Admin admin = Admin.create(adminSettings())) {
            admin.createAcls(Stream.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)
                    .map(type -> new AclBinding(
                            new ResourcePattern(type, MigrationWorkload.PREFIX, PatternType.PREFIXED),
                            new AccessControlEntry("User:" + USER, "*", AclOperation.ALL,
                                    AclPermissionType.ALLOW)))
                    .toList()).all().get(PATIENCE_S, TimeUnit.SECONDS);
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                    new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, USER)),
                    List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 50e6)))))
                    .all().get(PATIENCE_S, TimeUnit.SECONDS);
        }
        addPassword(cluster);
    }

    /** Sets the password of {@link #USER} in a secured cluster, and waits until each node accepts it. */
    void addPassword(ServerCluster servers) throws Exception {
        try (Admin admin = Admin.create(adminSettings(servers.bootstrapServers()))) {
            servers.process(1).await("the password is set",
                    () -> succeeds(admin
                            .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(USER,
                                    new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), PASSWORD)))
                            .all()));
        }
        for (int node : servers.nodes())
            servers.process(node).await("the user can log in",
                    () -> canLogIn(userSettings("127.0.0.1:" + servers.clientAddress(node).getPort())));
    }

    private static boolean canLogIn(Map<String, Object> settings) {
        try (Admin admin = Admin.create(settings)) {
            return succeeds(admin.describeCluster().clusterId());
        }
    }

    private static boolean succeeds(KafkaFuture<?> result) {
        return result.toCompletionStage().handle((_, failure) -> failure == null).toCompletableFuture()
                .join();
    }

    KafkaCluster cluster() {
        return cluster;
    }

    Path properties(int node) {
        return cluster.output(node).resolveSibling("server.properties");
    }

    Map<String, Object> adminSettings() {
        return adminSettings(cluster.bootstrapServers());
    }

    Map<String, Object> adminSettings(String bootstrapServers) {
        return settings(bootstrapServers, "PLAIN", "plain.PlainLoginModule", "admin");
    }

    Map<String, Object> userSettings() {
        return userSettings(cluster.bootstrapServers());
    }

    Map<String, Object> userSettings(String bootstrapServers) {
        return settings(bootstrapServers, "SCRAM-SHA-256", "scram.ScramLoginModule", USER);
    }

    private Map<String, Object> settings(String bootstrapServers, String mechanism, String module,
            String user) {
        return Map.of("bootstrap.servers", bootstrapServers, "security.protocol", "SASL_SSL",
                "ssl.truststore.type", "PEM", "ssl.truststore.certificates", authority.pem(),
                "sasl.mechanism", mechanism, "sasl.jaas.config",
                "%s%s required username=\"%s\" password=\"%s\";".formatted(MODULES, module, user, PASSWORD));
    }

    /** Writes client settings as a file for {@code --command-config}. */
    static Path write(Path file, Map<String, Object> settings) throws IOException {
        Properties properties = new Properties();
        properties.putAll(settings);
        try (OutputStream out = Files.newOutputStream(file)) {
            properties.store(out, null);
        }
        return file;
    }

    @Override
    public void close() {
        cluster.close();
    }
}
