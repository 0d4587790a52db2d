package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.api.cluster.LogLevels;
import io.tidemark.broker.console.link.LinkRefusal;
import io.tidemark.broker.console.link.UserClients;
import io.tidemark.broker.http.LinkEnvironment;
import io.tidemark.broker.net.DelegatedUser;
import io.tidemark.broker.net.link.LinkSecurity;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.redrive.BoundedRedrive;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.peer.PeerNetwork;
import io.tidemark.common.status.HostedLog;
import io.tidemark.common.status.HostedLogsPart;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.common.task.StopRequest;
import io.tidemark.sim.FailingFaultHandler;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs Kafka's clients on the console's links, against a node on whose listeners everybody is a super user. */
@Timeout(60)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleDelegationTest {
    private static final int MAX_RESPONSE_BYTES = 256 << 10;
    private static final String OFFICE = "192.0.2.1";

    private final FailingFaultHandler faults = new FailingFaultHandler();
    private int clientPort;
    private NodeConfig config;
    private Node node;
    private Admin admin;
    private UserClients clients;

    @BeforeAll
    void startNode(@TempDir Path root) throws Exception {
        int brokerPort;
        int controllerPort;
        try (ServerSocket one = new ServerSocket(0);
                ServerSocket two = new ServerSocket(0);
                ServerSocket three = new ServerSocket(0)) {
            clientPort = one.getLocalPort();
            brokerPort = two.getLocalPort();
            controllerPort = three.getLocalPort();
        }
        config = new ConfigLoader(OsDisk.INSTANCE, root)
                .load(Files.writeString(root.resolve("server.properties"),
                        """
                                process.roles=broker,controller
                                node.id=1
                                controller.quorum.voters=1@127.0.0.1:%3$d
                                controller.listener.names=CONTROLLER
                                listeners=CLIENTS://127.0.0.1:%1$d,BROKERS://127.0.0.1:%2$d,CONTROLLER://127.0.0.1:%3$d
                                listener.security.protocol.map=CONTROLLER:PLAINTEXT,CLIENTS:PLAINTEXT,BROKERS:PLAINTEXT
                                inter.broker.listener.name=BROKERS
                                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                                super.users=User:admin;User:ANONYMOUS
                                transaction.state.log.num.partitions=1
                                offsets.topic.num.partitions=1
                                log.dirs=%4$s
                                """
                                .formatted(clientPort, brokerPort, controllerPort, root.resolve("data"))))
                .config();
        node = new Node(config, new NodeEnvironment(OsDisk.INSTANCE, SystemClock.INSTANCE,
                SystemRandomness.INSTANCE, faults, LogLevels.NONE, "1.0", new StopRequest()));
        node.start();
        admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + clientPort));
        clients = linksTo(brokerPort);
    }

    @AfterAll
    void stopNode() throws InterruptedException {
        clients.close();
        admin.close();
        node.stop();
        faults.assertNothingBroken();
    }

    @Test
    void eachClientHasTheRightsOfItsUserAndAddressAlthoughLinksAreReused() throws Exception {
        create("open");
        create("secret");
        admin.createAcls(List.of(new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "open", PatternType.LITERAL),
                new AccessControlEntry("User:ann", OFFICE, AclOperation.DESCRIBE, AclPermissionType.ALLOW))))
                .all().get();

        for (int round = 0; round < 3; round++) {
            assertThat(topics(clients, user("admin", OFFICE))).contains("open", "secret");
            assertThat(topics(clients, user("ann", OFFICE))).containsExactly("open");
            assertThat(topics(clients, user("ann", "127.0.0.1"))).isEmpty();
        }
    }

    @Test
    void aListenerForClientsRefusesADelegation() throws Exception {
        UserClients outside = linksTo(clientPort);
        try {
            assertThatThrownBy(() -> topics(outside, user("ann", OFFICE)))
                    .hasRootCauseInstanceOf(LinkRefusal.class)
                    .hasMessageContaining("on the listener BROKERS");
        } finally {
            outside.close();
        }
    }

    @Test
    void aConnectionIsDelegatedOnlyOnce() {
        NodeStatusRequest again = NodeStatusRequest.newBuilder()
                .setDelegation(user("ann", OFFICE).encode(settings())).build();
        try (ClusterClient cluster = clients.connect(user("admin", OFFICE))) {
            assertThatThrownBy(() -> cluster.nodeStatusClient().ask(List.of(clients.self()), again,
                    Duration.ofSeconds(30))).hasMessageStartingWith("Only a broker");
        }
    }

    @Test
    void aConsumerReadsWhatAProducerHasCommitted() throws Exception {
        create("sales");
        try (ClusterClient cluster = clients.connect(user("admin", OFFICE));
                Producer<byte[], byte[]> producer = cluster
                        .producer(Map.of("transactional.id", "till", "compression.type", "lz4"), Map.of())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("sales", new byte[1])).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("sales", new byte[200_000])).get();
            producer.commitTransaction();

            assertThat(firstValue(cluster, "sales")).hasSize(200_000);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip", "snappy", "lz4", "zstd"})
    void recordsThatWouldTakeTooMuchHeapAreRefused(String codec) throws Exception {
        create(codec);
        try (Producer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", "127.0.0.1:" + clientPort, "compression.type", codec),
                new ByteArraySerializer(), new ByteArraySerializer());
                ClusterClient cluster = clients.connect(user("admin", OFFICE))) {
            producer.send(new ProducerRecord<>(codec, new byte[MAX_RESPONSE_BYTES + 1])).get();

            assertThatThrownBy(() -> firstValue(cluster, codec)).isInstanceOf(LinkRefusal.class)
                    .hasMessageContaining("limit");
        }
    }

    @Test
    void emptyHeadersCountAsTheObjectsThatTheyBecome() throws Exception {
        create("headers");
        try (ClusterClient cluster = clients.connect(user("admin", OFFICE));
                Producer<byte[], byte[]> producer = cluster.producer(Map.of(), Map.of())) {
            producer.send(new ProducerRecord<>("headers", 0, new byte[0], new byte[0],
                    Collections.nCopies(20_000, new RecordHeader("", null)))).get();

            assertThatThrownBy(() -> firstValue(cluster, "headers")).isInstanceOf(LinkRefusal.class);
        }
    }

    @Test
    void deadLettersAreFetchedInPiecesWithinTheLimit() throws Exception {
        admin.createTopics(List.of(new NewTopic("dlq.jobs", 1, (short) 1)
                .configs(Map.of("errors.deadletterqueue.group.enable", "true")))).all().get();
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "jobs"),
                List.of(new AlterConfigOp(new ConfigEntry("errors.deadletterqueue.topic.name", "dlq.jobs"),
                        AlterConfigOp.OpType.SET))))
                .all().get();
        try (ClusterClient cluster = clients.connect(user("admin", OFFICE));
                Producer<byte[], byte[]> producer = cluster.producer(Map.of(), Map.of())) {
            for (int i = 0; i < 3; i++)
                producer.send(new ProducerRecord<>("dlq.jobs", new byte[MAX_RESPONSE_BYTES / 2])).get();

            assertThat(BoundedRedrive.run(cluster, "jobs", 1, false, false, SystemClock.INSTANCE).isCut())
                    .isFalse();
        }
    }

    @Test
    void aNodeDescribesTheLogsOfTheNamedTopicsOnce() throws Exception {
        create("named");
        create("unnamed");
        admin.listOffsets(Map.of(new TopicPartition("named", 0), OffsetSpec.latest())).all().get();
        NodeStatusRequest request = NodeStatusRequest.newBuilder()
                .addAllLogTopics(List.of("named", "missing", "named")).build();
        try (ClusterClient cluster = clients.connect(user("admin", OFFICE))) {
            assertThat(cluster.nodeStatusClient()
                    .ask(List.of(clients.self()), request, Duration.ofSeconds(30)).values()).singleElement()
                    .isInstanceOfSatisfying(NodeStatusResult.Answered.class,
                            answer -> assertThat(
                                    answer.part(HostedLogsPart.class).getHostedLogs().getLogsList())
                                    .extracting(HostedLog::getTopic).containsExactly("named"));
        }
    }

    private static byte[] firstValue(ClusterClient cluster, String topic) throws CommandException {
        try (Consumer<byte[], byte[]> consumer = cluster.consumer(
                Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest"), Map.of())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            return Stream.generate(() -> consumer.poll(Duration.ofMillis(100)))
                    .filter(each -> !each.isEmpty()).findFirst().orElseThrow().iterator().next().value();
        }
    }

    private UserClients linksTo(int port) throws Exception {
        String clusterId = admin.describeCluster().clusterId().get();
        return new UserClients(new LinkEnvironment(config, this::settings, () -> clusterId,
                () -> Stream.of(new org.apache.kafka.common.Node(1, "127.0.0.1", port)),
                Runnable::run, LinkSecurity.none(new PeerNetwork(SystemClock.INSTANCE)), SystemClock.INSTANCE,
                faults), MAX_RESPONSE_BYTES);
    }

    private DynamicBrokerConfig settings() {
        return new DynamicBrokerConfig(config, Map.of(), Map.of());
    }

    private static DelegatedUser user(String name, String address) {
        return new DelegatedUser(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, name),
                InetAddress.ofLiteral(address), "CLIENTS");
    }

    private static Set<String> topics(UserClients links, DelegatedUser user) throws CommandException {
        try (ClusterClient cluster = links.connect(user)) {
            return cluster.topicNames(false);
        }
    }

    private void create(String topic) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
    }
}
