package io.tidemark.testing.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.Polling;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.GroupProtocol;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs a Kafka Streams application that counts words, with either protocol of its group. It has internal topics (one to
 * repartition by word, and a compacted changelog of the counts), deletes records that it has processed, and reads and
 * commits as a group, each step in a transaction (exactly-once). The campaign has more lines, a
 * second instance with standby copies, and kills each node five times.
 */
@Tag(Campaign.CLIENTS)
@Campaign.Only
class KafkaStreamsIT {
    private static final boolean IS_CAMPAIGN = Campaign.isRunning();
    private static final int INSTANCES = IS_CAMPAIGN ? 2 : 1;
    private static final int ROUNDS = IS_CAMPAIGN ? 5 : 1;
    private static final String LINES = "lines";
    private static final String COUNTS = "counts";
    private static final int PARTITIONS = 6;
    private static final int WORDS = 100;
    private static final int WORDS_IN_A_LINE = 5;
    private static final int LINES_AT_ONCE = IS_CAMPAIGN ? 20_000 : 2_000;
    private static final int PATIENCE_S = 120;

    @TempDir
    Path directory;

    private ServerCluster cluster;
    private final Map<String, Long> written = new HashMap<>();
    private int lines;

    @BeforeEach
    void start() throws Exception {
        cluster = ChosenServers.create(directory.resolve("cluster"), 3,
                TidemarkCluster.FEW_PARTITIONS + "group.initial.rebalance.delay.ms=0\n"
                        + "group.streams.num.standby.replicas=" + (INSTANCES - 1));
        cluster.startAll();
        try (Admin admin = Admin.create(
                Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic(LINES, PARTITIONS, (short) 3),
                    new NewTopic(COUNTS, PARTITIONS, (short) 3))).all().get(PATIENCE_S, TimeUnit.SECONDS);
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource(GroupProtocol.class)
    void eachWordIsCountedAlthoughEachNodeIsKilled(GroupProtocol protocol) throws Exception {
        List<KafkaStreams> instances = new ArrayList<>();
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers()),
                new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < INSTANCES; i++) {
                instances.add(new KafkaStreams(topology(), settings(protocol, i)));
                instances.getLast().start();
            }
            for (int round = 0; round < ROUNDS; round++) {
                for (int node : cluster.nodes()) {
                    write(producer);
                    cluster.process(node).kill();
                    write(producer);
                    cluster.start(node);
                }
            }
            awaitCounted();
            for (KafkaStreams each : instances)
                assertThat(stateAfterRebalance(each)).isEqualTo(KafkaStreams.State.RUNNING);
        } finally {
            instances.forEach(KafkaStreams::close);
        }
        if (IS_CAMPAIGN)
            System.out.printf("streams-restart: %s protocol, %d nodes killed %d times, %d lines counted%n",
                    protocol, cluster.nodes().size(), ROUNDS, lines);
    }

    /** The group may rebalance when its coordinator returns to a restarted node. */
    private static KafkaStreams.State stateAfterRebalance(KafkaStreams instance) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        for (Polling polling = new Polling();; polling.pause()) {
            KafkaStreams.State state = instance.state();
            if (state != KafkaStreams.State.REBALANCING || System.nanoTime() > end)
                return state;
        }
    }

    private static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(LINES).flatMapValues(line -> List.of(line.split(" ", -1)))
                .groupBy((key, word) -> word, Grouped.as("words"))
                .count(Materialized.as("counted")).toStream()
                .to(COUNTS, Produced.with(Serdes.String(), Serdes.Long()));
        return builder.build();
    }

    private Properties settings(GroupProtocol protocol, int instance) {
        Properties settings = new Properties();
        settings.putAll(Map.of(StreamsConfig.APPLICATION_ID_CONFIG, "word-count",
                StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers(),
                StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class,
                StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class,
                StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG,
                BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class, StreamsConfig.STATE_DIR_CONFIG,
                directory.resolve("state-" + instance).toString(), StreamsConfig.COMMIT_INTERVAL_MS_CONFIG,
                500));
        settings.put(StreamsConfig.GROUP_PROTOCOL_CONFIG, protocol.name);
        settings.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
        return settings;
    }

    /** Writes all lines, and waits until they are acknowledged. */
    private void write(KafkaProducer<String, String> producer) throws Exception {
        List<Future<?>> sent = new ArrayList<>();
        for (int end = lines + LINES_AT_ONCE; lines < end; lines++) {
            List<String> words = new ArrayList<>();
            for (int place = 0; place < WORDS_IN_A_LINE; place++)
                words.add("word-" + (lines * (place + 1)) % WORDS);
            words.forEach(word -> written.merge(word, 1L, Long::sum));
            sent.add(producer.send(new ProducerRecord<>(LINES, "line-" + lines, String.join(" ", words))));
        }
        for (Future<?> each : sent)
            each.get(PATIENCE_S, TimeUnit.SECONDS);
    }

    /** Waits for the correct counts: each word counts exactly once, despite the faults. */
    private void awaitCounted() {
        Map<String, Long> counted = new HashMap<>();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        try (KafkaConsumer<String, Long> consumer = new KafkaConsumer<>(
                Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers(),
                        ConsumerConfig.GROUP_ID_CONFIG, "reader", ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                        "earliest", ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed"),
                new StringDeserializer(), new LongDeserializer())) {
            consumer.subscribe(List.of(COUNTS));
            while (!missing(counted).isEmpty()) {
                assertThat(System.nanoTime()).as("words not counted: %s", missing(counted)).isLessThan(end);
                for (ConsumerRecord<String, Long> each : consumer.poll(Duration.ofMillis(500)))
                    counted.put(each.key(), each.value());
            }
        }
        assertThat(counted).isEqualTo(written);
    }

    private Map<String, Long> missing(Map<String, Long> counted) {
        Map<String, Long> missing = new HashMap<>();
        written.forEach((word, times) -> {
            long left = times - counted.getOrDefault(word, 0L);
            if (left > 0)
                missing.put(word, left);
        });
        return missing;
    }
}
