package io.tidemark.testing.system.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reads the lag of a group, and the metrics that Kafka's producer pushes, from the pages of two nodes. Each leads half of
 * the partitions, and has no replica of the others.
 */
class MonitoredClientsIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final int PATIENCE_S = 60;
    private static final int POLL_MS = 100;
    private static final int PARTITIONS = 4;
    private static final int RECORDS = 100;
    private static final long AGE_S = 3_600;

    @TempDir
    Path home;

    private List<Integer> ports = List.of();

    @Test
    @Timeout(3 * PATIENCE_S)
    void lagAndMetricsOfClientsAreOnThePages() throws Exception {
        ports = FreePorts.take(2);
        try (TidemarkCluster cluster = TidemarkCluster.create(home, node -> home.resolve("data-" + node),
                LAUNCHER, 2,
                node -> TidemarkCluster.PATIENT + "metrics.listener=127.0.0.1:" + ports.get(node - 1))) {
            cluster.startAll();
            Map<String, Object> client = Map.of("bootstrap.servers", cluster.bootstrapServers(), "client.id",
                    "shop");
            try (Admin admin = Admin.create(client)) {
                subscribe(admin);
                admin.createTopics(List.of(new NewTopic("orders", PARTITIONS, (short) 1))).all().get();
                // Created only now, since it asks at its start what to push, and then after five minutes.
                try (Producer<String, String> producer = new KafkaProducer<>(client, new StringSerializer(),
                        new StringSerializer())) {
                    fill(producer);
                    await("kafka_client_producer_record_send_total{client_id=\"shop\"",
                            lines -> lines.stream().mapToDouble(MonitoredClientsIT::value).sum() >= PARTITIONS
                                    * RECORDS);
                }
                checkLag(admin);
            }
        }
    }

    private void checkLag(Admin admin) throws Exception {
        for (int i = 0; i < PARTITIONS; i++)
            admin.alterConsumerGroupOffsets("billing", Map.of(new TopicPartition("orders", i),
                    new OffsetAndMetadata(RECORDS - 10L * i))).all().get();
        assertThat(await("kafka_consumergroup_lag{", lines -> lines.size() == PARTITIONS))
                .containsExactly(lag(0, 0), lag(1, 10), lag(2, 20), lag(3, 30));
        assertThat(await("tidemark_consumergroup_lag_seconds{", lines -> lines.size() == PARTITIONS))
                .extracting(MonitoredClientsIT::value).satisfiesExactly(age -> assertThat(age).isZero(),
                        MonitoredClientsIT::isOld, MonitoredClientsIT::isOld, MonitoredClientsIT::isOld);
        admin.deleteTopics(List.of("orders")).all().get();
        await("kafka_consumergroup_lag{", List::isEmpty);
    }

    private static void subscribe(Admin admin) throws Exception {
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "all"),
                List.of(new AlterConfigOp(new ConfigEntry("metrics", "*"), AlterConfigOp.OpType.SET),
                        new AlterConfigOp(new ConfigEntry("interval.ms", "500"), AlterConfigOp.OpType.SET))))
                .all().get();
    }

    private static void fill(Producer<String, String> producer) throws Exception {
        long timestampMs = System.currentTimeMillis() - Duration.ofSeconds(AGE_S).toMillis();
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        for (int i = 0; i < PARTITIONS * RECORDS; i++)
            sent.add(producer
                    .send(new ProducerRecord<>("orders", i % PARTITIONS, timestampMs, null, "order")));
        for (Future<RecordMetadata> each : sent)
            each.get();
    }

    private static String lag(int partition, int records) {
        return "kafka_consumergroup_lag{consumergroup=\"billing\",topic=\"orders\",partition=\"" + partition
                + "\"} "
                + records;
    }

    private static double value(String line) {
        return Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1));
    }

    private static void isOld(double ageS) {
        assertThat(ageS).isBetween((double) AGE_S, AGE_S + 2.0 * PATIENCE_S);
    }

    /** Reads the pages until the lines with a prefix are as expected; returns them sorted. */
    private List<String> await(String prefix, Predicate<List<String>> expected) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        while (true) {
            List<String> found = new ArrayList<>();
            for (int port : ports)
                page(port).lines().filter(line -> line.startsWith(prefix)).forEach(found::add);
            if (expected.test(found))
                return found.stream().sorted().toList();
            assertThat(System.nanoTime()).as("%s", found).isLessThan(deadline);
            Pause.ms(POLL_MS);
        }
    }

    private static String page(int port) throws IOException {
        try (InputStream page = URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
