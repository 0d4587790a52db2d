package io.tidemark.testing.system.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.ServerCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** Kafka's share consumer in a group with {@code share.ordering=key}. */
public abstract class OrderedQueueCases {
    private static final String NAME = "ordered-jobs";
    private static final int KEYS = 400;
    private static final int PER_KEY = 3;
    private static final int PATIENCE_S = 60;

    /** A response is then too large to be sent from one buffer. */
    private static final String PADDING = " ".repeat(1_000);

    @Test
    void aRecordThatWaitsForItsRetryHoldsUpOnlyItsKeyWhichExplainNames(ServerCluster cluster)
            throws Exception {
        InProcessCommand.run(cluster, "topics", "create", NAME, "--partitions", "1");
        InProcessCommand.run(cluster, "configs", "set", "--group", NAME, "share.ordering=key",
                "share.auto.offset.reset=earliest", "share.isolation.level=read_committed",
                "share.release.backoff.mode=fixed", "share.release.backoff.ms=60000");
        write(cluster);
        Map<String, List<Integer>> accepted = new HashMap<>();
        try (KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(
                Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers(),
                        ConsumerConfig.GROUP_ID_CONFIG, NAME,
                        ConsumerConfig.SHARE_ACKNOWLEDGEMENT_MODE_CONFIG, "explicit"),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(NAME));
            consume(consumer,
                    each -> each.key().equals("key-7") ? AcknowledgeType.RELEASE : accept(each, accepted),
                    () -> count(accepted) == (KEYS - 1) * PER_KEY);
            InProcessCommand.await(cluster, ended -> ended.out().replaceAll("\\s+", " ")
                    .contains(NAME + "-0 has 2 records of the key \"key-7\" behind offset"), "explain",
                    "group", NAME);
        }
        assertThat(accepted.values()).hasSize(KEYS - 1)
                .containsOnly(IntStream.range(0, PER_KEY).boxed().toList());
    }

    /** Writes each sequence number in a transaction, after an aborted one. */
    @SuppressWarnings("FutureReturnValueIgnored") // The end of the transaction waits for all.
    private static void write(ServerCluster cluster) {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers(),
                        ProducerConfig.COMPRESSION_TYPE_CONFIG, "zstd",
                        ProducerConfig.TRANSACTIONAL_ID_CONFIG, NAME),
                new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            for (int sequence = -1; sequence < PER_KEY; sequence++) {
                producer.beginTransaction();
                for (int key = 0; key < KEYS; key++)
                    producer.send(new ProducerRecord<>(NAME, "key-" + key, sequence + PADDING));
                producer.flush();
                if (sequence < 0)
                    producer.abortTransaction();
                else
                    producer.commitTransaction();
            }
        }
    }

    private static void consume(KafkaShareConsumer<String, String> consumer,
            Function<ConsumerRecord<String, String>, AcknowledgeType> answer, BooleanSupplier isDone) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        while (!isDone.getAsBoolean()) {
            assertThat(System.nanoTime()).isLessThan(deadline);
            consumer.poll(Duration.ofMillis(200))
                    .forEach(each -> consumer.acknowledge(each, answer.apply(each)));
            consumer.commitSync();
        }
    }

    private static AcknowledgeType accept(ConsumerRecord<String, String> record,
            Map<String, List<Integer>> accepted) {
        accepted.computeIfAbsent(record.key(), _ -> new ArrayList<>())
                .add(Integer.parseInt(record.value().trim()));
        return AcknowledgeType.ACCEPT;
    }

    private static int count(Map<String, List<Integer>> accepted) {
        return accepted.values().stream().mapToInt(List::size).sum();
    }
}
