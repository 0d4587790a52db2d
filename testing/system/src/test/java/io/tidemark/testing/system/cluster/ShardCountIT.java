package io.tidemark.testing.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts a node on the same directory with different numbers of shards. */
class ShardCountIT {
    private static final String TOPIC = "kept";
    private static final List<TopicPartition> PARTITIONS = IntStream.range(0, 7)
            .mapToObj(each -> new TopicPartition(TOPIC, each)).toList();
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    @Test
    void recordsOffsetsAndOpenTransactionsOutliveAChangeOfTheShards() throws Exception {
        try (TidemarkCluster cluster = TidemarkCluster.create(directory, ChosenServers.script("tidemark"), 1,
                TidemarkCluster.FEW_PARTITIONS + """
                        offsets.topic.replication.factor=1
                        transaction.state.log.replication.factor=1
                        transaction.state.log.min.isr=1
                        num.shards=1
                        """)) {
            start(cluster, 1);
            CreatedTopics.create(cluster.bootstrapServers(), List.of(TOPIC), PARTITIONS.size(), 1);
            try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                    Map.of("bootstrap.servers", cluster.bootstrapServers(), "transactional.id", "writer",
                            "transaction.timeout.ms", 600_000),
                    new StringSerializer(), new StringSerializer())) {
                producer.initTransactions();
                beginTransaction(producer, "first");
                assertThat(cluster.process(1).terminate()).isZero();

                start(cluster, 4);
                producer.commitTransaction();
                assertThat(readOn(cluster)).hasSize(PARTITIONS.size()).containsOnly("first");
                beginTransaction(producer, "second");
                cluster.process(1).kill();

                start(cluster, 3);
                producer.commitTransaction();
                assertThat(readOn(cluster)).hasSize(PARTITIONS.size()).containsOnly("second");
            }
        }
    }

    private static void start(TidemarkCluster cluster, int shards) throws Exception {
        Path file = cluster.directory(1).resolve("server.properties");
        Files.writeString(file, Files.readString(file).replaceAll("num.shards=\\d+", "num.shards=" + shards));
        cluster.start(1);
        assertThat(cluster.process(1).output()).contains(" arenas=%1$d num.shards=%1$d ".formatted(shards));
    }

    private static void beginTransaction(KafkaProducer<String, String> producer, String value)
            throws Exception {
        producer.beginTransaction();
        for (TopicPartition each : PARTITIONS)
            producer.send(new ProducerRecord<>(TOPIC, each.partition(), null, value)).get();
    }

    /** Reads a record for each partition from the group's offsets on, and commits the new offsets. */
    private static List<String> readOn(TidemarkCluster cluster) {
        List<String> values = new ArrayList<>();
        Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "group.id", "reader",
                        "auto.offset.reset", "earliest", "isolation.level", "read_committed",
                        "enable.auto.commit", false),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(PARTITIONS);
            long end = System.nanoTime() + PATIENCE.toNanos();
            while (values.size() < PARTITIONS.size() && System.nanoTime() < end) {
                consumer.poll(Duration.ofMillis(200)).forEach(each -> {
                    values.add(each.value());
                    next.put(new TopicPartition(TOPIC, each.partition()),
                            new OffsetAndMetadata(each.offset() + 1));
                });
            }
            consumer.commitSync(next, PATIENCE);
        }
        return values;
    }
}
