package io.tidemark.testing.system.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs two copiers in one group while each node is killed, and checks that a reader of committed records finds each
 * copy once. The campaign does it for longer.
 */
@Tag(Campaign.PROCESSES)
class ExactlyOnceIT {
    private static final boolean IS_CAMPAIGN = Campaign.isRunning();
    private static final int ROUNDS = IS_CAMPAIGN ? 20 : 1;
    private static final int RECORDS_AT_ONCE = 1_000;
    private static final int PARTITIONS = 4;
    private static final int PATIENCE_S = 90;
    private static final int BETWEEN_FAULTS_MS = 1_000;

    @TempDir
    Path directory;

    private final List<String> written = new ArrayList<>();

    @Test
    void eachRecordIsCopiedOnceWhileEachNodeIsKilled() throws Exception {
        try (ServerCluster cluster = ChosenServers.create(directory, 3,
                TidemarkCluster.FEW_PARTITIONS + "group.initial.rebalance.delay.ms=0")) {
            cluster.startAll();
            String servers = cluster.bootstrapServers();
            create(servers);
            try (Copier one = new Copier(servers, "copier-1", "in", "out");
                    Copier other = new Copier(servers, "copier-2", "in", "out");
                    KafkaProducer<String, String> producer = new KafkaProducer<>(
                            Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, servers), new StringSerializer(),
                            new StringSerializer())) {
                for (int round = 0; round < ROUNDS; round++)
                    for (int node : cluster.nodes()) {
                        write(producer);
                        cluster.process(node).kill();
                        write(producer);
                        Pause.ms(BETWEEN_FAULTS_MS);
                        cluster.start(node);
                        Pause.ms(BETWEEN_FAULTS_MS);
                    }
                Map<String, Integer> copies = awaitCopies(servers);
                System.out.printf("exactly-once: %d records; %s; %s%n", written.size(), one.summary(),
                        other.summary());
                assertThat(copies).allSatisfy((value, times) -> assertThat(times).as(value).isEqualTo(1));
            }
        }
    }

    private static void create(String servers) throws Exception {
        try (Admin admin = Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, servers))) {
            admin.createTopics(List.of(new NewTopic("in", PARTITIONS, (short) 3),
                    new NewTopic("out", PARTITIONS, (short) 3))).all().get(PATIENCE_S, TimeUnit.SECONDS);
        }
    }

    private void write(KafkaProducer<String, String> producer) throws Exception {
        List<Future<?>> sent = new ArrayList<>();
        for (int i = 0; i < RECORDS_AT_ONCE; i++) {
            String value = "record-" + written.size();
            written.add(value);
            sent.add(producer.send(new ProducerRecord<>("in", value, value)));
        }
        for (Future<?> each : sent)
            each.get(PATIENCE_S, TimeUnit.SECONDS);
    }

    /** Waits until all records are copied and no more arrive, and returns the number of copies of each. */
    private Map<String, Integer> awaitCopies(String servers) {
        Map<String, Integer> copies = new HashMap<>();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, servers, ConsumerConfig.GROUP_ID_CONFIG,
                        "checker",
                        ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed",
                        ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest"),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("out"));
            boolean isQuiet = false;
            while (copies.size() < written.size() || !isQuiet) {
                assertThat(System.nanoTime()).as("%d of %d were copied", copies.size(), written.size())
                        .isLessThan(end);
                isQuiet = true;
                for (ConsumerRecord<String, String> each : consumer.poll(Duration.ofSeconds(1))) {
                    copies.merge(each.value(), 1, Integer::sum);
                    isQuiet = false;
                }
            }
        }
        return copies;
    }
}
