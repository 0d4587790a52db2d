package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.api.cluster.LogLevels;
import io.tidemark.common.admin.PollingPause;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditEntry.Kind;
import io.tidemark.common.audit.AuditEntry.Result;
import io.tidemark.common.audit.AuditJson;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.common.task.StopRequest;
import io.tidemark.sim.FailingFaultHandler;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the audit trail of a node in this process, with Kafka's clients. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(120)
class AuditedNodeTest {
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required"
            + " username=\"%s\" password=\"%s\"%s;";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final List<AuditEntry> trail = new ArrayList<>();
    private int clientPort;
    private Node node;
    private Admin admin;
    private KafkaConsumer<byte[], byte[]> auditor;

    @BeforeAll
    void startNode(@TempDir Path root) throws Exception {
        int controllerPort;
        int brokerPort;
        try (ServerSocket one = new ServerSocket(0);
                ServerSocket two = new ServerSocket(0);
                ServerSocket three = new ServerSocket(0)) {
            clientPort = one.getLocalPort();
            controllerPort = two.getLocalPort();
            brokerPort = three.getLocalPort();
        }
        Path file = Files.writeString(root.resolve("server.properties"), """
                process.roles=broker,controller
                node.id=1
                controller.quorum.voters=1@127.0.0.1:%2$d
                controller.listener.names=CONTROLLER
                listeners=CLIENTS://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d,BROKERS://127.0.0.1:%3$d
                listener.security.protocol.map=CONTROLLER:PLAINTEXT,BROKERS:PLAINTEXT,CLIENTS:SASL_PLAINTEXT
                inter.broker.listener.name=BROKERS
                sasl.enabled.mechanisms=PLAIN
                listener.name.clients.plain.sasl.jaas.config=%4$s
                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                super.users=User:admin;User:ANONYMOUS
                audit.enable=true
                offsets.topic.num.partitions=1
                log.dirs=%5$s
                """.formatted(clientPort, controllerPort, brokerPort,
                LOGIN.formatted("admin", "admin", " user_admin=\"admin\" user_ann=\"ann\""),
                root.resolve("data")));
        node = new Node(new ConfigLoader(OsDisk.INSTANCE, root).load(file).config(),
                new NodeEnvironment(OsDisk.INSTANCE, SystemClock.INSTANCE, SystemRandomness.INSTANCE,
                        new FailingFaultHandler(), LogLevels.NONE, "1.0", new StopRequest()));
        node.start();
        admin = Admin.create(settings("admin", "admin"));
        admin.createTopics(List.of(new NewTopic(ORDERS.topic(), 1, (short) 1)
                .configs(Map.of("audit.operations", "read,write")))).all().get();
        auditor = consumer(IntStream.range(0, AuditTopic.PARTITIONS)
                .mapToObj(each -> new TopicPartition(AuditTopic.NAME, each)).toList());
        await(each -> each.action().equals("StartAudit"), 1);
    }

    @AfterAll
    void stopNode() throws InterruptedException {
        auditor.close(CloseOptions.timeout(Duration.ZERO));
        admin.close();
        node.stop();
    }

    private Map<String, Object> settings(String user, String password) {
        return new HashMap<>(Map.of("bootstrap.servers", "127.0.0.1:" + clientPort, "security.protocol",
                "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN", "sasl.jaas.config",
                LOGIN.formatted(user, password, ""), "auto.offset.reset", "earliest", "fetch.max.wait.ms", 50,
                "retry.backoff.max.ms", 100));
    }

    private KafkaConsumer<byte[], byte[]> consumer(List<TopicPartition> partitions) {
        KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(settings("admin", "admin"),
                new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.assign(partitions);
        return consumer;
    }

    private void produce(String clientId, String topic) throws ExecutionException, InterruptedException {
        Map<String, Object> settings = settings("admin", "admin");
        settings.put("client.id", clientId);
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(settings, new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, "value")).get();
        }
    }

    /** Reads the trail until it has that many matching events, and returns all that match. */
    private List<AuditEntry> await(Predicate<AuditEntry> wanted, int count) {
        while (trail.stream().filter(wanted).count() < count)
            auditor.poll(Duration.ofMillis(100))
                    .forEach(each -> trail.add(AuditJson.read(each.value()).orElseThrow().entry()));
        return trail.stream().filter(wanted).toList();
    }

    @Test
    void creationsHaveTheirClientAndTheirOutcome() {
        assertThatThrownBy(() -> admin.createTopics(List.of(new NewTopic("bad", 1, (short) 9))).all().get())
                .isInstanceOf(ExecutionException.class);

        assertThat(await(each -> each.action().equals("CreateTopics")
                && each.actor().equals(new AuditActor("User:admin", "127.0.0.1")), 2))
                .map(each -> each.resource() + " " + each.outcome())
                .containsExactlyInAnyOrder("topic/orders SUCCESS", "topic/bad FAILURE");
    }

    @Test
    void resetsHaveTheirOffsetsAndAConsumerThatMovesOnIsOnlyNamed() throws Exception {
        for (long offset : List.of(5L, 6L, 7L, 2L))
            admin.alterConsumerGroupOffsets("billing", Map.of(ORDERS, new OffsetAndMetadata(offset))).all()
                    .get();

        assertThat(await(each -> each.resource().equals(AuditResource.group("billing"))
                && each.outcome() == Result.SUCCESS, 3))
                .map(each -> each.kind() + " " + each.oldValues().values() + each.newValues().values())
                .containsExactlyInAnyOrder("CHANGE [][5]", "WRITE [][]", "CHANGE [7][2]");
    }

    @Test
    void aTopicThatAsksForItHasItsReadersAndWriters() throws Exception {
        produce("loader", ORDERS.topic());
        try (KafkaConsumer<byte[], byte[]> reader = consumer(List.of(ORDERS))) {
            assertThat(reader.poll(Duration.ofMinutes(1))).isNotEmpty();
        }

        assertThat(await(each -> each.kind() != Kind.CHANGE && each.outcome() == Result.SUCCESS
                && each.resource().equals(AuditResource.topic(ORDERS.topic())), 2))
                .map(each -> each.actor().user() + " " + each.kind())
                .containsExactly("User:admin WRITE", "User:admin READ");
    }

    @Test
    void loginsAndRefusalsNameTheirUser() {
        for (String password : List.of("wrong", "ann")) {
            try (Admin ann = Admin.create(settings("ann", password))) {
                assertThatThrownBy(() -> ann.deleteTopics(List.of(ORDERS.topic())).all().get())
                        .isInstanceOf(ExecutionException.class);
            }
        }

        assertThat(await(each -> each.actor().user().equals("User:ann"), 3))
                .map(each -> each.kind() + " " + each.outcome())
                .contains("LOGIN FAILURE", "LOGIN SUCCESS", "REFUSAL DENIED");
    }

    @Test
    void notEvenASuperUserCanWriteShortenOrDeleteTheTrail() {
        for (String clientId : List.of("loader", "__admin_client", "tidemark-broker"))
            assertThatThrownBy(() -> produce(clientId, AuditTopic.NAME))
                    .hasCauseInstanceOf(InvalidTopicException.class);
        assertThatThrownBy(() -> admin
                .deleteRecords(
                        Map.of(new TopicPartition(AuditTopic.NAME, 0), RecordsToDelete.beforeOffset(1)))
                .all()
                .get()).hasCauseInstanceOf(InvalidTopicException.class);
        assertThatThrownBy(() -> admin.deleteTopics(List.of(AuditTopic.NAME)).all().get())
                .hasCauseInstanceOf(PolicyViolationException.class);
        Map.of("retention.ms", "1", "retention.bytes", "1", "cleanup.policy", "compact", "max.message.bytes",
                "1", "audit.operations", "write")
                .forEach((key, value) -> assertThatThrownBy(() -> admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.TOPIC, AuditTopic.NAME),
                                List.of(new AlterConfigOp(new ConfigEntry(key, value),
                                        AlterConfigOp.OpType.SET))))
                        .all().get()).as(key).isInstanceOf(ExecutionException.class));
    }

    /** Comes last, since it deletes the trail that the others share. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aTrailThatBeginsAnewShowsThatTheBrokerRecords() throws Exception {
        Uuid old = admin.describeTopics(List.of(AuditTopic.NAME)).allTopicNames().get().values().iterator()
                .next()
                .topicId();
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, AuditTopic.NAME),
                List.of(new AlterConfigOp(new ConfigEntry("deletion.protection.enable", "false"),
                        AlterConfigOp.OpType.SET))))
                .all().get();
        admin.deleteTopics(List.of(AuditTopic.NAME)).all().get();
        while (admin.listTopics(new ListTopicsOptions().listInternal(true)).listings().get().stream()
                .noneMatch(each -> each.name().equals(AuditTopic.NAME) && !each.topicId().equals(old)))
            PollingPause.ofMillis(50);
        auditor.close(CloseOptions.timeout(Duration.ZERO));
        auditor = consumer(List.of(new TopicPartition(AuditTopic.NAME, AuditTopic.CHANGES_PARTITION)));
        trail.clear();

        assertThat(await(each -> each.action().equals("StartAudit"), 1)).hasSize(1);
    }
}
