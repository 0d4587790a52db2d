package io.tidemark.testing.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.KafkaCluster;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.ShortLivedJvm;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the migration from Apache Kafka: its MirrorMaker 2, which is a Kafka Connect cluster, copies topics with their
 * configs and the offsets of groups. Its settings are those in docs/getting-started/migration.md.
 */
@Tag(Campaign.CLIENTS)
@Campaign.Only
class MirrorMakerIT {
    private static final String TOPIC = "orders";
    private static final String TRANSACTIONAL = "orders-paid";
    private static final String GROUP = "billing";
    private static final int PARTITIONS = 3;
    private static final int RECORDS_AT_ONCE = 3_000;
    private static final int PATIENCE_S = 90;
    private static final int POLL_MS = 200;
    private static final String RETENTION_MS = "123456789";

    private static final Path MIRROR_MAKER_JARS = Path
            .of(System.getProperty("tidemark.root", ""), "testing/mirror-maker/target/lib").toAbsolutePath();
    private static final Path MANUAL = Path.of(System.getProperty("tidemark.root", ""), "docs",
            "getting-started", "migration.md");
    private static final Pattern RECIPE = Pattern.compile("(?s)```properties\n(clusters = .*?)```");

    /** Settings for a cluster of a single Apache Kafka node. */
    private static final String ALONE = """
            offsets.topic.replication.factor=1
            transaction.state.log.replication.factor=1
            transaction.state.log.min.isr=1
            transaction.state.log.num.partitions=1
            offsets.topic.num.partitions=1
            group.initial.rebalance.delay.ms=0
            """;

    @TempDir
    Path directory;

    private ServerCluster kafka;
    private ServerCluster ours;

    @BeforeEach
    void start() throws Exception {
        kafka = KafkaCluster.format(directory.resolve("old"), ChosenServers.KAFKA_JARS, 1, ALONE);
        kafka.startAll();
        ours = ChosenServers.create(directory.resolve("new"), 3,
                TidemarkCluster.FEW_PARTITIONS + "group.initial.rebalance.delay.ms=0");
        ours.startAll();
    }

    @AfterEach
    void stop() {
        if (ours != null)
            ours.close();
        kafka.close();
    }

    @Test
    void topicsAndGroupsComeOverWhileANodeIsKilled() throws Exception {
        try (Admin here = admin(ours); Admin there = admin(kafka)) {
            there.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 1)
                    .configs(Map.of("retention.ms", RETENTION_MS)))).all().get(PATIENCE_S, TimeUnit.SECONDS);
            write(0);
            abortOneRecordAndCommitAnother(there);
            read(kafka, GROUP);
            Process mirror = mirrorMaker();
            try {
                awaitAtLeast(1, here, mirror);
                write(RECORDS_AT_ONCE);
                ours.process(1).kill();
                ours.start(1);
                awaitAtLeast(2 * RECORDS_AT_ONCE, here, mirror);

                List<String> original = read(kafka, GROUP);
                assertThat(read(ours, "auditor")).isEqualTo(original).hasSize(2 * RECORDS_AT_ONCE);
                ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);
                assertThat(
                        here.describeConfigs(List.of(topic)).all().get(PATIENCE_S, TimeUnit.SECONDS).values())
                        .singleElement().extracting(config -> config.get("retention.ms").value())
                        .isEqualTo(RETENTION_MS);
                awaitOffsets(here, offsets(there));
                assertThat(
                        here.describeTopics(List.of(TOPIC)).allTopicNames().get(PATIENCE_S, TimeUnit.SECONDS)
                                .values().iterator().next().partitions())
                        .allMatch(each -> each.replicas().size() == 3);
                assertThat(firstTransactionalValue()).isEqualTo("committed");
            } finally {
                mirror.destroyForcibly().waitFor();
            }
        }
    }

    private static Admin admin(ServerCluster cluster) {
        return Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers()));
    }

    /** Starts it with the file of the manual; later lines replace earlier ones. */
    private Process mirrorMaker() throws Exception {
        Matcher documented = RECIPE.matcher(Files.readString(MANUAL));
        assertThat(documented.find()).as("the settings in " + MANUAL).isTrue();
        Path settings = Files.writeString(directory.resolve("mirror-maker.properties"),
                documented.group(1) + """
                        old.bootstrap.servers = %s
                        new.bootstrap.servers = %s
                        # The test does not wait for seconds.
                        sync.group.offsets.interval.seconds = 1
                        emit.checkpoints.interval.seconds = 1
                        new.offset.flush.interval.ms = 1000
                        offset.storage.partitions = 3
                        # The old cluster has one node.
                        old.config.storage.replication.factor = 1
                        old.offset.storage.replication.factor = 1
                        old.status.storage.replication.factor = 1
                        offset-syncs.topic.replication.factor = 1
                        """.formatted(kafka.bootstrapServers(), ours.bootstrapServers()));
        return ShortLivedJvm.kafkaProgram(directory).with("-Xmx256m", "-cp",
                MIRROR_MAKER_JARS + "/*", "org.apache.kafka.connect.mirror.MirrorMaker",
                settings.toString())
                .start(directory.resolve("mirror-maker.out"), directory.resolve("mirror-maker.err"));
    }

    /**
     * Writes records with keys and headers to the old cluster, one request at a time. While Kafka opens a new partition, it
     * may refuse the first batch and take the second, after which it refuses the first as out of order for good.
     */
    private void write(int from) throws Exception {
        List<Future<?>> sent = new ArrayList<>();
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, kafka.bootstrapServers(),
                        ProducerConfig.COMPRESSION_TYPE_CONFIG, "lz4",
                        ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 1),
                new StringSerializer(), new StringSerializer())) {
            for (int number = from; number < from + RECORDS_AT_ONCE; number++) {
                ProducerRecord<String, String> record = new ProducerRecord<>(TOPIC, number % PARTITIONS,
                        "customer-" + number % 7, "order " + number);
                record.headers().add("number", Integer.toString(number).getBytes(StandardCharsets.UTF_8));
                sent.add(producer.send(record));
            }
        }
        for (Future<?> each : sent)
            each.get();
    }

    private void abortOneRecordAndCommitAnother(Admin there) throws Exception {
        there.createTopics(List.of(new NewTopic(TRANSACTIONAL, 1, (short) 1))).all().get(PATIENCE_S,
                TimeUnit.SECONDS);
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, kafka.bootstrapServers(),
                        ProducerConfig.TRANSACTIONAL_ID_CONFIG, "cashier"),
                new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(TRANSACTIONAL, "aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(TRANSACTIONAL, "committed")).get();
            producer.commitTransaction();
        }
    }

    /** Reads the first record that has arrived of the two transactions. */
    private String firstTransactionalValue() {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, ours.bootstrapServers(),
                        ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false,
                        ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest"),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(TRANSACTIONAL, 0)));
            ConsumerRecords<String, String> records = consumer.poll(Duration.ofSeconds(PATIENCE_S));
            assertThat(records).isNotEmpty();
            return records.iterator().next().value();
        }
    }

    private static List<TopicPartition> partitions() {
        return IntStream.range(0, PARTITIONS).mapToObj(number -> new TopicPartition(TOPIC, number)).toList();
    }

    private static void awaitAtLeast(int records, Admin here, Process mirror) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        for (long there = 0; there < records; there = records(here)) {
            assertThat(mirror.isAlive()).as("MirrorMaker runs").isTrue();
            assertThat(System.nanoTime()).as("%d of %d records came", there, records).isLessThan(end);
            Pause.ms(POLL_MS);
        }
    }

    /** Returns the number of records; 0 if the topic does not exist yet. */
    private static long records(Admin here) throws Exception {
        if (!here.listTopics().names().get(PATIENCE_S, TimeUnit.SECONDS).contains(TOPIC))
            return 0;
        Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
        partitions().forEach(each -> ends.put(each, OffsetSpec.latest()));
        return here.listOffsets(ends).all().get(PATIENCE_S, TimeUnit.SECONDS).values().stream()
                .mapToLong(ListOffsetsResult.ListOffsetsResultInfo::offset).sum();
    }

    /** Reads the topic as a member of the group, partition by partition, and commits. */
    private static List<String> read(ServerCluster cluster, String group) {
        List<List<String>> records = partitions().stream().map(each -> (List<String>) new ArrayList<String>())
                .toList();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers(),
                        ConsumerConfig.GROUP_ID_CONFIG, group),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(partitions());
            consumer.seekToBeginning(partitions());
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions());
            while (ends.entrySet().stream()
                    .anyMatch(each -> consumer.position(each.getKey()) < each.getValue())) {
                for (ConsumerRecord<String, String> each : consumer.poll(Duration.ofSeconds(1)))
                    records.get(each.partition()).add(each.partition() + " " + each.offset() + " "
                            + each.timestamp() + " " + each.key() + " " + each.value() + " "
                            + new String(each.headers().lastHeader("number").value(),
                                    StandardCharsets.UTF_8));
            }
            consumer.commitSync();
        }
        return records.stream().flatMap(List::stream).toList();
    }

    private static Map<TopicPartition, Long> offsets(Admin admin) throws Exception {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (Map.Entry<TopicPartition, OffsetAndMetadata> each : admin.listConsumerGroupOffsets(GROUP)
                .partitionsToOffsetAndMetadata().get(PATIENCE_S, TimeUnit.SECONDS).entrySet())
            offsets.put(each.getKey(), each.getValue().offset());
        return offsets;
    }

    private static void awaitOffsets(Admin here, Map<TopicPartition, Long> there) throws Exception {
        assertThat(there).hasSize(PARTITIONS);
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        while (!offsets(here).equals(there)) {
            assertThat(System.nanoTime()).as("%s instead of %s", offsets(here), there).isLessThan(end);
            Pause.ms(POLL_MS);
        }
    }
}
