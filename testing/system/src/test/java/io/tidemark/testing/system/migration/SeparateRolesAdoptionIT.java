package io.tidemark.testing.system.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.ServerProcess;
import io.tidemark.testing.cluster.ShortLivedJvm;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.system.migration.AdoptionPage.Step;
import io.tidemark.testing.system.migration.TopicContents.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Adopts a controller with a dynamic quorum and frequent snapshots, and a broker with two log directories; goes back to
 * Kafka, and adopts them again after both were killed.
 */
@Tag(Campaign.CLIENTS)
@Tag(Campaign.PROCESSES)
@Campaign.Only
class SeparateRolesAdoptionIT {
    private static final String TOPIC = "orders";
    private static final String COPIES = "copies";
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required ";
    private static final String SETTINGS = TidemarkCluster.FEW_PARTITIONS + """
            controller.listener.names=CONTROLLER
            listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,LOGIN:SASL_PLAINTEXT
            sasl.enabled.mechanisms=SCRAM-SHA-256
            delegation.token.secret.key=of-a-test
            metadata.log.max.record.bytes.between.snapshots=2000
            broker.session.timeout.ms=6000
            offsets.topic.replication.factor=1
            transaction.state.log.replication.factor=1
            transaction.state.log.min.isr=1
            share.coordinator.state.topic.replication.factor=1
            share.coordinator.state.topic.min.isr=1
            group.coordinator.rebalance.protocols=classic,consumer%s
            group.streams.initial.rebalance.delay.ms=0
            log.cleaner.dedupe.buffer.size=4194304
            """.formatted(AdoptionPage.IS_KAFKA_3 ? "" : ",streams") + Stream
            .of("consumer", "share", "streams")
            .map(kind -> "group.%1$s.heartbeat.interval.ms=200\ngroup.%1$s.min.heartbeat.interval.ms=200\n"
                    .formatted(kind))
            .collect(Collectors.joining());

    @TempDir
    Path controller;
    @TempDir
    Path broker;

    private final List<ServerProcess> kafka = new ArrayList<>();
    private List<Integer> ports;
    private Map<String, Object> client;

    @BeforeEach
    void format() throws Exception {
        ports = FreePorts.take(3);
        client = Map.of("bootstrap.servers", "127.0.0.1:" + ports.get(1));
        String common = SETTINGS + "controller.quorum.bootstrap.servers=127.0.0.1:" + ports.getFirst() + "\n";
        Files.writeString(controller.resolve("server.properties"), common + """
                process.roles=controller
                node.id=9
                listeners=CONTROLLER://127.0.0.1:%d
                log.dirs=%s/metadata
                """.formatted(ports.getFirst(), controller));
        Files.writeString(broker.resolve("server.properties"), common + """
                process.roles=broker
                node.id=1
                listeners=PLAINTEXT://127.0.0.1:%1$d,LOGIN://127.0.0.1:%2$d
                listener.name.login.scram-sha-256.sasl.jaas.config=%3$s;
                log.dirs=%4$s/a,%4$s/b
                """.formatted(ports.get(1), ports.get(2), SCRAM, broker));
        List<String> format = List.of("kafka.tools.StorageTool", "format", "-t", "4L6g3nShT-eMCtK--X86sw",
                "-c", "server.properties");
        java(controller).with(format)
                .with("--standalone", "--add-scram", "SCRAM-SHA-256=[name=ann,password=secret]").output();
        java(broker).with(format).with("--no-initial-controllers").output();
    }

    @AfterEach
    void killKafka() throws Exception {
        for (ServerProcess each : kafka)
            each.kill();
    }

    @Test
    void kafkaCanReturnUntilTidemarkHasRunAndCoordinatorsKeepTheirState() throws Exception {
        KafkaProducer<String, String> producer = new KafkaProducer<>(with(Map.of("transactional.id", "till",
                "transaction.timeout.ms", 600_000, "max.block.ms", PATIENCE.toMillis())),
                new StringSerializer(), new StringSerializer());
        try (AdoptionPage page = new AdoptionPage(List.of(controller, broker))) {
            startKafka();
            createTopics();
            producer.initTransactions();
            beginAndWrite(producer, "first");
            producer.commitTransaction();
            for (Path node : List.of(controller, broker))
                page.assertRefused(Step.PREPARE, node, "is in use");
            for (ServerProcess each : kafka.reversed())
                each.terminate();
            page.adopt();
            assertKafkaRefuses(broker);

            page.undo();
            startKafka();
            assertGroupsRead(List.of("first"));
            DelegationToken token = createToken();
            beginAndWrite(producer, "second");
            killKafka();
            page.adopt();
            page.start();

            producer.commitTransaction();
            assertGroupsRead(List.of("first", "second"));
            try (Admin holder = logIn("tokenauth=true username=\"%s\" password=\"%s\""
                    .formatted(token.tokenInfo().tokenId(), token.hmacAsBase64String()))) {
                assertThat(holder.listTopics().names().get()).containsOnly(TOPIC, COPIES);
            }
            page.kill();
            page.assertRefused(Step.UNDO, controller, "Tidemark has run");
            page.assertRefused(Step.ADOPT, broker, "Tidemark has run");
            assertKafkaRefuses(controller);
            page.start();
            assertThat(TopicContents.read(client, TOPIC, rows -> rows.size() >= 2)).extracting(Row::value)
                    .containsExactly("first", "second");
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    private static Command java(Path node) {
        return ShortLivedJvm.kafkaProgram(node).with("-Xmx512m", "-cp", AdoptionPage.KAFKA + "/*");
    }

    private static Command server(Path node) {
        return java(node).with("kafka.Kafka", node.resolve("server.properties").toString());
    }

    private void startKafka() throws IOException {
        for (Path node : List.of(controller, broker))
            kafka.add(ServerProcess.start(server(node).words(), Map.of(), node.resolve("kafka.out")));
    }

    private static void assertKafkaRefuses(Path node) throws Exception {
        Map<Path, Long> before = modificationTimes(node);
        assertThat(server(node).run(PATIENCE).exitCode()).isOne();
        assertThat(modificationTimes(node)).isEqualTo(before);
    }

    private static Map<Path, Long> modificationTimes(Path node) throws IOException {
        try (Stream<Path> files = Files.walk(node)) {
            return files.skip(1)
                    .collect(Collectors.toMap(file -> file, file -> file.toFile().lastModified()));
        }
    }

    private void createTopics() throws Exception {
        CreatedTopics.create("127.0.0.1:" + ports.get(1), List.of(TOPIC, COPIES, "deleted"), 1, 1);
        try (Admin admin = Admin.create(client)) {
            admin.deleteTopics(List.of("deleted")).all().get();
            if (!AdoptionPage.IS_KAFKA_3)
                admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "queue"),
                        List.of(
                                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"),
                                        AlterConfigOp.OpType.SET))))
                        .all().get();
        }
    }

    private DelegationToken createToken() throws Exception {
        try (Admin ann = logIn("username=ann password=secret")) {
            return ann.createDelegationToken().delegationToken().get();
        }
    }

    private Admin logIn(String options) {
        return Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + ports.get(2), "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism", "SCRAM-SHA-256", "sasl.jaas.config", SCRAM + options + ";"));
    }

    private static void beginAndWrite(KafkaProducer<String, String> producer, String value) throws Exception {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(TOPIC, "key", value)).get();
    }

    /** A group of each newer kind must read the last value, and none of those that it has read before. */
    private void assertGroupsRead(List<String> values) {
        try (KafkaConsumer<String, String> consumer = TopicContents.consumer(client,
                Map.of("group.id", "reader", "group.protocol", "consumer"))) {
            consumer.subscribe(List.of(TOPIC));
            assertThat(TopicContents.poll(consumer, rows -> !rows.isEmpty())).extracting(Row::value)
                    .containsExactly(values.getLast());
            consumer.commitSync();
        }
        if (!AdoptionPage.IS_KAFKA_3) {
            assertThat(readAsShareGroup()).containsExactly(values.getLast());
            assertThat(copyAsStreamsGroup(values.size())).extracting(Row::value).isEqualTo(values);
        }
    }

    private List<String> readAsShareGroup() {
        try (KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(
                with(Map.of("group.id", "queue")),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(TOPIC));
            List<String> values = new ArrayList<>();
            for (long deadline = System.nanoTime() + PATIENCE.toNanos(); values.isEmpty()
                    && System.nanoTime() < deadline;)
                consumer.poll(Duration.ofMillis(100)).forEach(each -> values.add(each.value()));
            assertThat(consumer.commitSync().values()).allMatch(Optional::isEmpty);
            return values;
        }
    }

    private List<Row> copyAsStreamsGroup(int records) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(TOPIC).to(COPIES);
        KafkaStreams streams = new KafkaStreams(builder.build(),
                new StreamsConfig(with(Map.of("application.id", "copier",
                        "group.protocol", "streams", "state.dir", broker.resolve("state").toString(),
                        "default.key.serde", Serdes.StringSerde.class, "default.value.serde",
                        Serdes.StringSerde.class))));
        try {
            streams.start();
            return TopicContents.read(client, COPIES, rows -> rows.size() >= records);
        } finally {
            streams.close(
                    CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
        }
    }

    private Map<String, Object> with(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(client);
        settings.putAll(more);
        return settings;
    }
}
