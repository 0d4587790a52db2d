package io.tidemark.testing.system.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what Kafka's producer sees when the budgets of producer states and transactional ids are full. */
class ProducerBudgetsIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final String TOPIC = "events";
    private static final int PARTITIONS = 40;
    private static final int PATIENCE_S = 30;

    @TempDir
    Path directory;

    @Test
    void newProducersAreRefusedAndExistingOnesGoOn() throws Exception {
        try (TidemarkCluster cluster = TidemarkCluster.create(directory, LAUNCHER, 1,
                TidemarkCluster.PATIENT + """
                        transaction.state.log.num.partitions=1
                        memory.budget.producers.bytes=8000
                        memory.budget.transactions.bytes=1000
                        """)) {
            cluster.startAll();
            CreatedTopics.create(cluster.bootstrapServers(), List.of(TOPIC), PARTITIONS, 1);
            try (var running = producer(cluster, Map.of());
                    var transactional = producer(cluster, withId("first"));
                    var plain = producer(cluster, Map.of(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false))) {
                send(running, 0);
                transactional.initTransactions();

                assertThatThrownBy(() -> addTransactionalIds(cluster))
                        .hasMessageContaining(Errors.POLICY_VIOLATION.message());
                assertThatThrownBy(() -> addProducers(cluster))
                        .hasCauseInstanceOf(PolicyViolationException.class)
                        .hasMessageContaining("memory.budget.producers.bytes");

                assertThat(send(running, PARTITIONS - 1)).as("in a further partition").isZero();
                assertThat(send(running, PARTITIONS - 1)).isEqualTo(1);
                assertThat(send(plain, PARTITIONS - 1)).isEqualTo(2);
                transactional.beginTransaction();
                assertThat(send(transactional, PARTITIONS - 1)).isEqualTo(3);
                transactional.commitTransaction();
            }
        }
    }

    private static void addTransactionalIds(TidemarkCluster cluster) {
        for (int i = 0; i < 20; i++) {
            try (var producer = producer(cluster, withId("id-" + i))) {
                producer.initTransactions();
            }
        }
    }

    private static void addProducers(TidemarkCluster cluster) throws Exception {
        for (int partition = 0; partition < PARTITIONS - 1; partition++) {
            try (var producer = producer(cluster, Map.of())) {
                send(producer, partition);
            }
        }
    }

    private static Map<String, Object> withId(String transactionalId) {
        return Map.of(ProducerConfig.TRANSACTIONAL_ID_CONFIG, transactionalId);
    }

    private static KafkaProducer<String, String> producer(TidemarkCluster cluster, Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers());
        settings.put(ProducerConfig.RETRY_BACKOFF_MS_CONFIG, 10);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** Returns the record's offset. */
    private static long send(KafkaProducer<String, String> producer, int partition) throws Exception {
        return producer.send(new ProducerRecord<>(TOPIC, partition, "", "value"))
                .get(PATIENCE_S, TimeUnit.SECONDS)
                .offset();
    }
}
