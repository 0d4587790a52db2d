package io.tidemark.testing.system.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.install.NotInstalled;
import io.tidemark.testing.system.clients.ForeignClient.About;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;

/**
 * Tests third-party clients: each one creates topics, writes with each of its codecs, lists and describes; then each
 * one reads the records of all the others; last, the clients with transactions use them. Later tests depend on the
 * topics of earlier ones, hence the order. A client that cannot be installed on this machine is skipped with the
 * reason.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ForeignClientCases {
    private static final Path ROOT = Path.of(System.getProperty("tidemark.root", "../.."));
    private static final Path DISTRIBUTION = Path.of(System.getProperty("tidemark.home", ""));
    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");
    private static final int NODES = SharedClusterIT.NODES;
    private static final int ORDINARY_RECORDS = 600;

    /** Larger than the maximum size of a partition's fetch, in one record. */
    private static final int BIG = 200_000;

    @TempDir
    static Path directory;

    private static final Map<Library, About> able = new EnumMap<>(Library.class);
    private static final List<WrittenTopic> written = new ArrayList<>();
    /** The records that each topic's first reader, Kafka's own client, received. */
    private static final Map<String, List<ReadRecord>> firstRead = new HashMap<>();
    private static final List<WrittenRecord> records = new ArrayList<>();

    private static Path recordsFile;
    private static ForeignClients clients;
    private static ServerCluster cluster;

    @BeforeAll
    static void start(ServerCluster shared) throws Exception {
        Path folder = Files.createDirectories(DISTRIBUTION.resolveSibling("clients"));
        clients = new ForeignClients(DISTRIBUTION, ROOT.resolve("testing/system/src/test/clients"), folder);
        records.addAll(records());
        recordsFile = directory.resolve("records.tsv").toAbsolutePath();
        Files.write(recordsFile, records.stream().map(WrittenRecord::line).toList());
        cluster = shared;
    }

    @AfterAll
    static void stop() {
        List.of(records, written).forEach(List::clear);
        firstRead.clear();
    }

    @ParameterizedTest
    @EnumSource
    @Order(1)
    void createsTopicsWritesAndIsToldOfThem(Library library, TestReporter reporter) throws Exception {
        ForeignClient client = installed(library);
        About about = client.about();
        reporter.publishEntry(library.toString(), about.version() + ", " + about.codecs());
        List<WrittenTopic> topics = CODECS.stream().filter(about.codecs()::contains)
                .map(codec -> new WrittenTopic(library, codec)).toList();

        client.write(cluster.bootstrapServers(), recordsFile,
                topics.stream().collect(Collectors.toMap(WrittenTopic::name, WrittenTopic::codec)));
        able.put(library, about);
        written.addAll(topics);

        Description told = client.describe(cluster.bootstrapServers(), topics.getFirst().name());
        assertThat(told.brokers()).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(told.topics()).containsAll(names(topics));
        assertThat(told.partitions()).containsOnlyKeys(0, 1, 2);
        assertThat(told.partitions().values()).allSatisfy(partition -> {
            assertThat(partition.replicas()).containsExactlyInAnyOrder(1, 2, 3);
            assertThat(partition.replicas()).contains(partition.leader());
        });
        if (library != Library.KCAT)
            assertThat(told.configs()).containsEntry("retention.ms",
                    Long.toString(ForeignClient.RETENTION_MS)).containsEntry("cleanup.policy", "delete");
    }

    @ParameterizedTest
    @EnumSource
    @Order(2)
    void readsWhatAllOfThemWrote(Library library, TestReporter reporter) throws Exception {
        ForeignClient client = installed(library);
        About about = wrote(library);
        List<WrittenTopic> topics = written.stream().filter(topic -> about.codecs().contains(topic.codec())
                && library.understands(topic.writer(), topic.codec())).toList();
        reporter.publishEntry(library + " cannot read", names(written.stream()
                .filter(topic -> !topics.contains(topic)).toList()).toString());

        Map<String, List<ReadRecord>> read = client.read(cluster.bootstrapServers(), names(topics)).stream()
                .sorted().collect(Collectors.groupingBy(ReadRecord::topic));

        assertThat(read).containsOnlyKeys(names(topics));
        read.values().forEach(ForeignClientCases::assertAllIsThereAndInOrder);
        read.forEach((topic, all) -> assertThat(all).as("with the times that the first reader saw")
                .isEqualTo(firstRead.computeIfAbsent(topic, _ -> all)));
    }

    private static List<String> names(List<WrittenTopic> topics) {
        return topics.stream().map(WrittenTopic::name).toList();
    }

    private static void assertAllIsThereAndInOrder(List<ReadRecord> read) {
        for (int partition = 0; partition < ForeignClient.PARTITIONS; partition++) {
            int of = partition;
            List<ReadRecord> found = read.stream().filter(each -> each.partition() == of).toList();
            assertThat(found.stream().map(ReadRecord::content)).containsExactlyElementsOf(
                    records.stream().filter(each -> each.partition() == of).map(WrittenRecord::content)
                            .toList());
            assertThat(found.stream().map(ReadRecord::offset)).containsExactlyElementsOf(
                    IntStream.range(0, found.size()).mapToObj(Long::valueOf).toList());
        }
    }

    static Stream<Arguments> librariesAndCodecs() {
        return Stream.of(Library.values())
                .flatMap(library -> CODECS.stream().map(codec -> Arguments.of(library, codec)));
    }

    /** librdkafka leaves a batch uncompressed if compression would not make it smaller. */
    @ParameterizedTest
    @MethodSource("librariesAndCodecs")
    @Order(3)
    void whatItWroteLiesOnAllReplicasInThatCodec(Library library, String codec) throws Exception {
        installed(library);
        assumeTrue(wrote(library).codecs().contains(codec),
                () -> library + " has no " + codec + " on this machine");
        Set<String> found = new TreeSet<>();
        for (int partition = 0; partition < ForeignClient.PARTITIONS; partition++) {
            int of = partition;
            long highWatermark = records.stream().filter(each -> each.partition() == of).count();
            ReplicaBatches.sameOnAllNodes(cluster,
                    new TopicPartition(new WrittenTopic(library, codec).name(), partition), highWatermark)
                    .forEach(batch -> found.add(batch.codec()));
        }
        assertThat(found).contains(codec).isSubsetOf(codec, "none");
    }

    /**
     * Covers both protocols: older clients add partitions to a transaction themselves. python3-kafka and kafka-go's
     * writer have no transactions, and kcat uses those of librdkafka, as python3-confluent-kafka does.
     */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = {"KCAT", "PYTHON_KAFKA", "KAFKA_GO"})
    @Order(4)
    void commitsATransactionAndAbortsTheNext(Library library) throws Exception {
        ClientProgram client = (ClientProgram) installed(library);
        String topic = "transactions-" + library;
        try (Admin admin = Admin.create(
                Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) NODES))).all().get();

            client.transact(cluster.bootstrapServers(), topic);
        }
        assertThat(committedOffset(topic)).isEqualTo(7);
        assertThat(values(topic, "read_committed")).containsExactly("committed");
        assertThat(values(topic, "read_uncommitted")).containsExactly("committed", "aborted");
    }

    /**
     * Returns the offset that the group with the topic's name has committed. A consumer of committed records waits
     * until the transactions have ended; an admin client would leave the offset out meanwhile.
     */
    private static long committedOffset(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers(),
                        ConsumerConfig.GROUP_ID_CONFIG, topic,
                        ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed"),
                new StringDeserializer(), new StringDeserializer())) {
            return Objects.requireNonNull(consumer.committed(Set.of(partition)).get(partition)).offset();
        }
    }

    /** Reads a topic from its beginning to its end with Kafka's own client. */
    private static List<String> values(String topic, String isolation) {
        List<String> values = new ArrayList<>();
        TopicPartition partition = new TopicPartition(topic, 0);
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers(),
                        ConsumerConfig.ISOLATION_LEVEL_CONFIG, isolation),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).values().iterator().next();
            while (consumer.position(partition) < end)
                consumer.poll(Duration.ofSeconds(1)).forEach(each -> values.add(each.value()));
        }
        return values;
    }

    private static ForeignClient installed(Library library) throws Exception {
        try {
            return clients.get(library);
        } catch (NotInstalled reason) {
            throw new TestAbortedException(reason.getMessage());
        }
    }

    private static About wrote(Library library) {
        return Objects.requireNonNull(able.get(library), () -> library + " could not write");
    }

    /** Returns real records, and some that clients may handle wrongly. */
    private static List<WrittenRecord> records() throws Exception {
        List<WrittenRecord> all = new ArrayList<>();
        List<PackageRecord> packages = PackageRecord.read(DISTRIBUTION.resolve("sample/packages.jsonl.gz"));
        for (int number = 0; number < ORDINARY_RECORDS; number++) {
            PackageRecord each = packages.get(number);
            all.add(record(number % ForeignClient.PARTITIONS, each.key(), each.value()));
        }
        all.add(record(0, null, "a record without a key"));
        all.add(record(1, "deleted", null));
        all.add(record(2, "größe", "naïve 漢字 \uD83C\uDF0A"));
        all.add(record(2, "big", "0123456789".repeat(BIG / 10)));
        return all;
    }

    private static WrittenRecord record(int partition, @org.jspecify.annotations.Nullable String key,
            @org.jspecify.annotations.Nullable String value) {
        return WrittenRecord.of(partition, key, value, "from", "a test");
    }
}
