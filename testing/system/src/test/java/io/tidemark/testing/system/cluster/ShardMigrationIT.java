package io.tidemark.testing.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The balancer separates two busy partitions that have the same shard, whatever state they have beside them. */
class ShardMigrationIT {
    private static final int SHARDS = 8;
    private static final int PARTITIONS = 2 * SHARDS;
    /** Partitions are dealt to the shards in turns, so these two begin on the same one. */
    private static final List<Integer> BUSY = List.of(0, SHARDS);
    private static final String TOPIC = "busy";
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int ROUNDS_AFTERWARDS = 20;

    @TempDir
    Path directory;

    private TidemarkCluster cluster;

    @FunctionalInterface
    private interface ClientRound {
        void run(int number) throws Exception;
    }

    @BeforeEach
    void start() throws Exception {
        cluster = startNode("node", """
                num.shards=%d
                shard.balance.threshold.percent=0
                offsets.topic.num.partitions=%d
                share.coordinator.state.topic.num.partitions=1
                """.formatted(SHARDS, PARTITIONS));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aGroupCoordinatorMigrates() throws Exception {
        CreatedTopics.create(cluster.bootstrapServers(), List.of(TOPIC), 1, 1);
        TopicPartition read = new TopicPartition(TOPIC, 0);
        try (var first = consumer(groupOn(BUSY.getFirst())); var last = consumer(groupOn(BUSY.getLast()))) {
            repeatBeyondMigrationOf(Topic.GROUP_METADATA_TOPIC_NAME, round -> {
                for (var each : List.of(first, last)) {
                    each.commitSync(Map.of(read, new OffsetAndMetadata(round)));
                    assertThat(each.committed(Set.of(read))).containsEntry(read,
                            new OffsetAndMetadata(round));
                }
            });
        }
    }

    @Test
    void aLeaderThatAShareGroupReadsMigrates() throws Exception {
        CreatedTopics.create(cluster.bootstrapServers(), List.of(TOPIC), PARTITIONS, 1);
        InProcessCommand.run(cluster, "configs", "set", "--group", "workers",
                "share.auto.offset.reset=earliest");
        try (var producer = producer(cluster);
                var worker = new KafkaShareConsumer<>(settings("workers"), new StringDeserializer(),
                        new StringDeserializer())) {
            worker.subscribe(List.of(TOPIC));
            repeatBeyondMigrationOf(TOPIC, round -> {
                produceAndRead(producer, round, () -> worker.poll(POLL));
                assertThat(worker.commitSync().values()).isNotEmpty().allMatch(Optional::isEmpty);
            });
        }
    }

    @Test
    void theCopyOfAMirrorMigrates() throws Exception {
        try (TidemarkCluster source = startNode("source", TidemarkCluster.FEW_PARTITIONS);
                var producer = producer(source);
                var reader = consumer("readers")) {
            CreatedTopics.create(source.bootstrapServers(), List.of(TOPIC), PARTITIONS, 1);
            InProcessCommand.run(cluster, "mirror", "create", "old", "--from", source.bootstrapServers());
            InProcessCommand.await(cluster, ended -> ended.out().contains(TOPIC), "topics", "list");
            reader.assign(BUSY.stream().map(each -> new TopicPartition(TOPIC, each)).toList());
            reader.seekToBeginning(reader.assignment());
            repeatBeyondMigrationOf(TOPIC, round -> produceAndRead(producer, round, () -> reader.poll(POLL)));
        }
    }

    private TidemarkCluster startNode(String name, String settings) throws Exception {
        TidemarkCluster node = TidemarkCluster.create(directory.resolve(name),
                ChosenServers.script("tidemark"), 1,
                TidemarkCluster.PATIENT + settings);
        node.startAll();
        return node;
    }

    private void repeatBeyondMigrationOf(String topic, ClientRound round) throws Exception {
        long end = System.nanoTime() + PATIENCE.toNanos();
        int number = 0;
        for (; !cluster.process(1).output().contains("Migrated " + topic + "-"); number++) {
            assertThat(System.nanoTime()).as("the time until %s migrates", topic).isLessThan(end);
            round.run(number);
        }
        for (int i = 0; i < ROUNDS_AFTERWARDS; i++)
            round.run(number + i);
    }

    /** Writes a record to each busy partition, and requires that exactly these arrive. */
    private static void produceAndRead(KafkaProducer<String, String> producer, int round,
            Supplier<ConsumerRecords<String, String>> poll) throws Exception {
        for (int each : BUSY)
            producer.send(new ProducerRecord<>(TOPIC, each, null, "round " + round)).get();
        List<String> values = new ArrayList<>();
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (values.size() < BUSY.size() && System.nanoTime() < end)
            poll.get().forEach(each -> values.add(each.value()));
        assertThat(values).hasSameSizeAs(BUSY).containsOnly("round " + round);
    }

    private static String groupOn(int partition) {
        return IntStream.iterate(0, each -> each + 1).mapToObj(each -> "g" + each)
                .filter(each -> each.hashCode() % PARTITIONS == partition).findFirst().orElseThrow();
    }

    private Map<String, Object> settings(String group) {
        return Map.of("bootstrap.servers", cluster.bootstrapServers(), "group.id", group);
    }

    private KafkaConsumer<String, String> consumer(String group) {
        Map<String, Object> settings = new HashMap<>(settings(group));
        settings.put("enable.auto.commit", false);
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private static KafkaProducer<String, String> producer(TidemarkCluster to) {
        return new KafkaProducer<>(Map.of("bootstrap.servers", to.bootstrapServers()), new StringSerializer(),
                new StringSerializer());
    }
}
