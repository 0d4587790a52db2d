package io.tidemark.testing.system.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.system.migration.TopicContents.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.jspecify.annotations.Nullable;

/**
 * The applications that move between clusters: an idempotent producer that also writes a compacted topic, a
 * transactional one that aborts every third transaction, a group that lags, and an exactly-once word count. They can be
 * started and stopped repeatedly, each time with other client settings, and they outlast an outage of some minutes.
 */
final class MigrationWorkload implements AutoCloseable {
    /** Begins the name of each topic, group and transactional id. */
    static final String PREFIX = "shop-";
    static final String LINES = PREFIX + "lines";
    static final String PAYMENTS = PREFIX + "payments";
    static final String STOCK = PREFIX + "stock";
    static final String COUNTS = PREFIX + "counts";
    static final String LAGGING_GROUP = PREFIX + "archive";
    static final String WORD_COUNT = PREFIX + "word-count";

    private static final int PARTITIONS = 3;
    private static final int RECORDS_IN_A_STEP = 6;
    private static final int PATIENCE_MS = 300_000;

    private final Path directory;
    private final String streamsProtocol;
    private final Queue<Row> lines = new ConcurrentLinkedQueue<>();
    private final Queue<Row> stock = new ConcurrentLinkedQueue<>();
    private final Queue<Row> committedPayments = new ConcurrentLinkedQueue<>();
    private final List<Row> readByGroup = new ArrayList<>();
    private final AtomicInteger records = new AtomicInteger();
    private final AtomicInteger transactions = new AtomicInteger();
    private final List<RepeatedStep> writers = new ArrayList<>();
    private final List<KafkaProducer<String, String>> producers = new ArrayList<>();
    private @Nullable KafkaStreams wordCount;
    private Map<String, Object> client = Map.of();

    /** @param directory for the state of Kafka Streams */
    MigrationWorkload(Path directory) {
        this(directory, "classic");
    }

    MigrationWorkload(Path directory, String streamsProtocol) {
        this.directory = directory;
        this.streamsProtocol = streamsProtocol;
    }

    static void createTopics(Map<String, Object> client, int replicas) throws Exception {
        Function<String, NewTopic> topic = name -> new NewTopic(name, PARTITIONS, (short) replicas);
        CreatedTopics.createAll(String.valueOf(client.get("bootstrap.servers")),
                List.of(topic.apply(LINES), topic.apply(COUNTS),
                        topic.apply(PAYMENTS)
                                .configs(Map.of("min.insync.replicas", "" + Math.min(replicas, 2))),
                        topic.apply(STOCK).configs(Map.of("cleanup.policy", "compact", "segment.ms", "2000",
                                "min.cleanable.dirty.ratio", "0.01"))),
                client);
    }

    /** Starts the applications, which continue where they stopped. Returns when both producers have written. */
    void start(Map<String, Object> clientSettings) throws Exception {
        client = clientSettings;
        KafkaProducer<String, String> idempotent = producer(Map.of("compression.type", "lz4"));
        writers.add(new RepeatedStep("idempotent", () -> {
            lines.addAll(write(idempotent, LINES));
            stock.addAll(write(idempotent, STOCK));
        }));
        KafkaProducer<String, String> transactional = producer(
                Map.of("transactional.id", PREFIX + "till", "transaction.timeout.ms", PATIENCE_MS));
        transactional.initTransactions();
        writers.add(new RepeatedStep("transactional", () -> pay(transactional)));
        wordCount = new KafkaStreams(topology(), streamsSettings());
        wordCount.start();
        for (RepeatedStep writer : writers)
            writer.awaitMore(1);
    }

    /** Waits until each application has made progress. The group reads less than was written meanwhile. */
    void keepWriting() throws Exception {
        for (RepeatedStep writer : writers)
            writer.awaitMore(10);
        readAsGroup(RECORDS_IN_A_STEP);
        awaitCounted();
    }

    /** Stops the applications in good order: no write is in doubt, and no transaction is open. */
    void stop() throws Exception {
        stopWordCount();
        stopWriters();
    }

    /** Stops the running applications, and compares all that can be read with what was ever acknowledged. */
    void verify() throws Exception {
        stopWriters();
        awaitCounted();
        stopWordCount();
        assertThat(awaitCounted()).as("word counts").isEqualTo(writtenWords());
        assertSame(LINES, TopicContents.read(client, LINES, _ -> true), lines);
        assertSame(PAYMENTS,
                TopicContents.read(client, PAYMENTS, rows -> rows.size() >= committedPayments.size()),
                committedPayments);
        List<Row> compacted = TopicContents.read(client, STOCK, _ -> true);
        assertThat(compacted).isSubsetOf(stock);
        assertThat(TopicContents.lastValues(compacted)).isEqualTo(TopicContents.lastValues(stock));
        readAsGroup(lines.size() - readByGroup.size());
        assertSame(LAGGING_GROUP, readByGroup, lines);
    }

    private static void assertSame(String name, Collection<Row> read, Collection<Row> written) {
        assertThat(Map.of("missing", without(written, read), "unexpected", without(read, written))).as(name)
                .isEqualTo(Map.of("missing", List.of(), "unexpected", List.of()));
        Comparator<Row> byPartition = Comparator.comparingInt(Row::partition);
        assertThat(read.stream().sorted(byPartition).toList()).as(name).isNotEmpty()
                .isEqualTo(written.stream().sorted(byPartition).toList());
    }

    /** Returns the first rows that the others lack. */
    private static List<Row> without(Collection<Row> rows, Collection<Row> others) {
        return rows.stream().filter(Predicate.not(Set.copyOf(others)::contains)).limit(RECORDS_IN_A_STEP)
                .toList();
    }

    private KafkaProducer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(client);
        settings.putAll(Map.of("delivery.timeout.ms", PATIENCE_MS, "max.block.ms", PATIENCE_MS));
        settings.putAll(more);
        producers.add(new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer()));
        return producers.getLast();
    }

    private List<Row> write(KafkaProducer<String, String> producer, String topic) throws Exception {
        List<ProducerRecord<String, String>> batch = IntStream.generate(records::incrementAndGet)
                .limit(RECORDS_IN_A_STEP)
                .mapToObj(n -> new ProducerRecord<>(topic, null, System.currentTimeMillis(), "key-" + n % 23,
                        "word-%d word-%d".formatted(n % 7, n % 101)))
                .toList();
        List<Future<RecordMetadata>> sent = batch.stream().map(producer::send).toList();
        List<Row> written = new ArrayList<>();
        for (int i = 0; i < batch.size(); i++) {
            RecordMetadata at = sent.get(i).get();
            // Not the response's timestamp: for a repeated batch, that is the one of its last record.
            written.add(new Row(at.partition(), at.offset(), batch.get(i).timestamp(), batch.get(i).key(),
                    batch.get(i).value()));
        }
        return written;
    }

    private void pay(KafkaProducer<String, String> producer) throws Exception {
        producer.beginTransaction();
        List<Row> written = write(producer, PAYMENTS);
        if (transactions.incrementAndGet() % 3 == 0) {
            producer.abortTransaction();
        } else {
            producer.commitTransaction();
            committedPayments.addAll(written);
        }
    }

    private void readAsGroup(int count) {
        try (KafkaConsumer<String, String> consumer = TopicContents.consumer(client,
                Map.of("group.id", LAGGING_GROUP, "max.poll.records", 1))) {
            consumer.subscribe(List.of(LINES));
            readByGroup.addAll(TopicContents.poll(consumer, rows -> rows.size() >= count));
            consumer.commitSync();
        }
    }

    private static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(LINES).flatMapValues(line -> List.of(line.split(" ", -1)))
                .groupBy((_, word) -> word, Grouped.as("words")).count(Materialized.as("counted")).toStream()
                .mapValues(count -> Long.toString(count)).to(COUNTS);
        return builder.build();
    }

    private Properties streamsSettings() throws IOException {
        Properties settings = new Properties();
        settings.putAll(client);
        settings.put("group.protocol", streamsProtocol);
        settings.putAll(
                Map.of("application.id", WORD_COUNT, "processing.guarantee", StreamsConfig.EXACTLY_ONCE_V2,
                        "default.key.serde", Serdes.StringSerde.class, "default.value.serde",
                        Serdes.StringSerde.class,
                        "dsl.store.suppliers.class", BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class,
                        "state.dir",
                        Files.createTempDirectory(Files.createDirectories(directory), "state").toString(),
                        "commit.interval.ms", 500, "producer.max.block.ms", PATIENCE_MS,
                        "producer.transaction.timeout.ms", PATIENCE_MS));
        return settings;
    }

    private Map<String, String> writtenWords() {
        return lines.stream().flatMap(line -> Stream.of(line.value().split(" ", -1))).collect(Collectors
                .groupingBy(word -> word,
                        Collectors.collectingAndThen(Collectors.counting(), Object::toString)));
    }

    /** Waits until no count is below what has been written so far, and returns the counts. */
    private Map<String, String> awaitCounted() {
        Map<String, String> written = writtenWords();
        return TopicContents.lastValues(TopicContents.read(client, COUNTS, rows -> {
            Map<String, String> counted = TopicContents.lastValues(rows);
            return written.entrySet().stream().allMatch(
                    word -> Long.parseLong(counted.getOrDefault(word.getKey(), "0")) >= Long
                            .parseLong(word.getValue()));
        }));
    }

    void stopWriters() throws Exception {
        for (RepeatedStep writer : writers)
            writer.stop();
        writers.clear();
        producers.forEach(KafkaProducer::close);
        producers.clear();
    }

    private void stopWordCount() {
        assertThat(Objects.requireNonNull(wordCount)
                .close(CloseOptions.timeout(Duration.ofMillis(PATIENCE_MS))
                        .withGroupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP)))
                .as("Streams has stopped").isTrue();
        wordCount = null;
    }

    @Override
    public void close() {
        writers.forEach(RepeatedStep::cancel);
        producers.forEach(producer -> producer.close(Duration.ZERO));
        if (wordCount != null)
            wordCount.close(Duration.ZERO);
    }
}
