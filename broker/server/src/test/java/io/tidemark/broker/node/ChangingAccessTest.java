package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.api.cluster.LogLevels;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Grants and revokes the rights of kafka-clients while they run. */
@Timeout(60)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ChangingAccessTest {
    private static final long POLL_NANOS = 10_000_000;
    private static final Duration POLL = Duration.ofMillis(100);
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required"
            + " username=\"%1$s\" password=\"%1$s\"%2$s;";

    private int clientPort;
    private Node node;
    private Admin admin;

    @BeforeAll
    void startNode(@TempDir Path root) throws Exception {
        int controllerPort;
        try (ServerSocket one = new ServerSocket(0); ServerSocket other = new ServerSocket(0)) {
            clientPort = one.getLocalPort();
            controllerPort = other.getLocalPort();
        }
        Path file = Files.writeString(root.resolve("server.properties"), """
                process.roles=broker,controller
                node.id=1
                controller.quorum.voters=1@127.0.0.1:%2$d
                controller.listener.names=CONTROLLER
                listeners=CLIENTS://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d
                listener.security.protocol.map=CONTROLLER:PLAINTEXT,CLIENTS:SASL_PLAINTEXT
                inter.broker.listener.name=CLIENTS
                sasl.enabled.mechanisms=PLAIN
                sasl.mechanism.inter.broker.protocol=PLAIN
                listener.name.clients.plain.sasl.jaas.config=%3$s
                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                super.users=User:admin;User:ANONYMOUS
                offsets.topic.num.partitions=1
                share.coordinator.state.topic.num.partitions=1
                group.initial.rebalance.delay.ms=0
                log.dirs=%4$s
                """.formatted(clientPort, controllerPort,
                LOGIN.formatted("admin", " user_admin=\"admin\" user_ann=\"ann\""), root.resolve("data")));
        node = new Node(new ConfigLoader(OsDisk.INSTANCE, root).load(file).config(),
                new NodeEnvironment(OsDisk.INSTANCE, SystemClock.INSTANCE, SystemRandomness.INSTANCE,
                        new FailingFaultHandler(), LogLevels.NONE, "1.0", new StopRequest()));
        node.start();
        admin = Admin.create(settings("admin"));
    }

    @AfterAll
    void stopNode() throws InterruptedException {
        admin.close();
        node.stop();
    }

    private Map<String, Object> settings(String user) {
        return new HashMap<>(Map.of("bootstrap.servers", "127.0.0.1:" + clientPort, "security.protocol",
                "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN", "sasl.jaas.config", LOGIN.formatted(user, ""),
                "metadata.max.age.ms", 500));
    }

    private static AclBinding ann(AclOperation operation, ResourceType type, String name) {
        return new AclBinding(new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:ann", "*", operation, AclPermissionType.ALLOW));
    }

    private void grant(AclBinding... acls) throws ExecutionException, InterruptedException {
        admin.createAcls(List.of(acls)).all().get();
    }

    private void revoke(AclBinding acl) throws ExecutionException, InterruptedException {
        assertThat(admin.deleteAcls(List.of(acl.toFilter())).all().get()).hasSize(1);
    }

    @Test
    void aRunningProducerFollowsItsRights() throws Exception {
        create("sales");
        AclBinding write = ann(AclOperation.WRITE, ResourceType.TOPIC, "sales");
        try (Producer<String, String> producer = new KafkaProducer<>(settings("ann"), new StringSerializer(),
                new StringSerializer())) {
            assertThatThrownBy(() -> send(producer, "sales"))
                    .hasRootCauseInstanceOf(TopicAuthorizationException.class);
            grant(write);
            until(() -> send(producer, "sales") >= 0);
            revoke(write);
            assertThatThrownBy(() -> until(() -> send(producer, "sales") < 0))
                    .hasRootCauseInstanceOf(TopicAuthorizationException.class);
        }
    }

    @Test
    void aQuotaOnNewPartitionsReachesTheController() throws Exception {
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "eager")),
                List.of(new ClientQuotaAlteration.Op("controller_mutation_rate", 0.001))))).all().get();
        Map<String, Object> settings = settings("admin");
        settings.put("client.id", "eager");
        try (Admin eager = Admin.create(settings)) {
            assertThatThrownBy(() -> eager.createTopics(
                    List.of(new NewTopic("first", 1, (short) 1), new NewTopic("second", 1, (short) 1)),
                    new CreateTopicsOptions().retryOnQuotaViolation(false)).all().get())
                    .hasCauseInstanceOf(ThrottlingQuotaExceededException.class);
        }
    }

    private void create(String topic) throws ExecutionException, InterruptedException {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
    }

    private static long send(Producer<String, String> producer, String topic) throws Exception {
        return producer.send(new ProducerRecord<>(topic, "one")).get(10, TimeUnit.SECONDS).offset();
    }

    @Test
    void aRunningConsumerFollowsItsRights() throws Exception {
        create("orders");
        AclBinding read = ann(AclOperation.READ, ResourceType.TOPIC, "orders");
        Map<String, Object> settings = settings("ann");
        settings.put("group.id", "billing");
        settings.put("auto.offset.reset", "earliest");
        try (Consumer<String, String> consumer = new KafkaConsumer<>(settings, new StringDeserializer(),
                new StringDeserializer());
                Producer<String, String> producer = new KafkaProducer<>(settings("admin"),
                        new StringSerializer(),
                        new StringSerializer())) {
            consumer.subscribe(List.of("orders"));
            assertThatThrownBy(() -> until(() -> !consumer.poll(POLL).isEmpty()))
                    .isInstanceOf(TopicAuthorizationException.class);
            grant(read);
            assertThatThrownBy(() -> until(() -> !consumer.poll(POLL).isEmpty()))
                    .isInstanceOf(GroupAuthorizationException.class);
            grant(ann(AclOperation.READ, ResourceType.GROUP, "billing"));
            send(producer, "orders");
            until(() -> !consumer.poll(POLL).isEmpty());
            assertThat(consumer.assignment()).containsExactly(new TopicPartition("orders", 0));
            revoke(read);
            assertThatThrownBy(() -> until(() -> !consumer.poll(POLL).isEmpty()))
                    .isInstanceOf(TopicAuthorizationException.class);
            grant(read);
            send(producer, "orders");
            until(() -> hasRecords(consumer));
        }
    }

    @Test
    void aRunningShareConsumerFollowsItsRights() throws Exception {
        create("jobs");
        AclBinding read = ann(AclOperation.READ, ResourceType.TOPIC, "jobs");
        grant(read, ann(AclOperation.DESCRIBE, ResourceType.TOPIC, "jobs"),
                ann(AclOperation.READ, ResourceType.GROUP, "workers"));
        Map<String, Object> settings = settings("ann");
        settings.put("group.id", "workers");
        try (ShareConsumer<String, String> consumer = new KafkaShareConsumer<>(settings,
                new StringDeserializer(), new StringDeserializer());
                Producer<String, String> producer = new KafkaProducer<>(settings("admin"),
                        new StringSerializer(), new StringSerializer())) {
            consumer.subscribe(List.of("jobs"));
            until(() -> send(producer, "jobs") >= 0 && !consumer.poll(POLL).isEmpty());
            revoke(read);
            assertThatThrownBy(() -> until(() -> consumer.poll(POLL).count() < 0))
                    .isInstanceOf(TopicAuthorizationException.class);
        }
    }

    /**
     * Polls once. The consumer's heartbeat thread may have heard of the refusal before the grant; then the next poll
     * still throws it.
     */
    private static boolean hasRecords(Consumer<String, String> consumer) {
        try {
            return !consumer.poll(POLL).isEmpty();
        } catch (TopicAuthorizationException heardBefore) {
            return false;
        }
    }

    /** Repeats until it is so; the test's timeout ends it otherwise. */
    private static void until(Callable<Boolean> isSo) throws Exception {
        while (!isSo.call())
            LockSupport.parkNanos(POLL_NANOS);
    }
}
