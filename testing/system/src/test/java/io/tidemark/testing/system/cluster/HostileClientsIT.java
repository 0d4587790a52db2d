package io.tidemark.testing.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.HostileClients;
import io.tidemark.testing.cluster.HostileClients.Hostility;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs clients that send half frames, never read, disconnect at once, announce gigabytes and send random bytes against
 * three nodes of the distribution, beside a client that writes and reads. {@code scripts/bench hostile} measures the
 * effect on latency.
 */
class HostileClientsIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final String TOPIC = "watched";
    private static final int PARTITIONS = 6;
    private static final int ROUNDS = 10;
    private static final int ATTACKS_OF_A_KIND = 20;
    private static final int RECORDS = 200;
    private static final int PATIENCE_S = 60;

    /** The node's heap, its direct buffers, and the JVM's own memory. */
    private static final long MAX_RESIDENT_KIB = 700 << 10;

    /**
     * The nodes open connections to each other on demand. An attack that leaves connections open would leave 67 per
     * node.
     */
    private static final int MAX_OWN_CONNECTIONS = 20;

    @TempDir
    Path directory;

    private final long seed = Long.getLong("seed", System.nanoTime());

    @Test
    void othersWriteAndReadAllAndTheNodesStayBounded() throws Exception {
        try (TidemarkCluster cluster = TidemarkCluster.create(directory, LAUNCHER, 3, "")) {
            cluster.startAll();
            try (Admin admin = Admin
                    .create(Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers()))) {
                admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 3))).all()
                        .get(PATIENCE_S, TimeUnit.SECONDS);
            }
            write(cluster, 0);
            long descriptors = descriptors(cluster);
            try (HostileClients clients = new HostileClients(
                    cluster.nodes().stream().map(cluster::clientPort).toList(), TOPIC, PARTITIONS,
                    new Random(seed))) {
                for (int round = 1; round <= ROUNDS; round++) {
                    for (int i = 0; i < ATTACKS_OF_A_KIND; i++)
                        for (Hostility kind : Hostility.values())
                            clients.attack(kind);
                    write(cluster, round);
                }
                assertThat(readAll(cluster)).as("seed %d", seed).isEqualTo(written());
                for (int node : cluster.nodes())
                    assertThat(residentKib(cluster, node)).isLessThan(MAX_RESIDENT_KIB);
            }
            cluster.process(1).await("the hostile clients' descriptors are closed",
                    () -> descriptors(cluster) <= descriptors + MAX_OWN_CONNECTIONS);
        }
    }

    private static String value(int round, int number) {
        return round + "/" + number;
    }

    private static Set<String> written() {
        Set<String> all = new HashSet<>();
        for (int round = 0; round <= ROUNDS; round++)
            for (int i = 0; i < RECORDS; i++)
                all.add(value(round, i));
        return all;
    }

    private static void write(TidemarkCluster cluster, int round) throws Exception {
        List<Future<?>> sent = new ArrayList<>();
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers(),
                        ProducerConfig.ACKS_CONFIG, "all"),
                new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < RECORDS; i++)
                sent.add(producer.send(new ProducerRecord<>(TOPIC, i % PARTITIONS, null, value(round, i))));
            for (Future<?> each : sent)
                each.get(PATIENCE_S, TimeUnit.SECONDS);
        }
    }

    private static Set<String> readAll(TidemarkCluster cluster) {
        Set<String> read = new HashSet<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers(),
                        ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest"),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(IntStream.range(0, PARTITIONS).mapToObj(each -> new TopicPartition(TOPIC, each))
                    .toList());
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
            while (read.size() < (ROUNDS + 1) * RECORDS && System.nanoTime() < end)
                for (ConsumerRecord<String, String> each : consumer.poll(Duration.ofMillis(200)))
                    assertThat(read.add(each.value())).as("%s is there once", each.value()).isTrue();
        }
        return read;
    }

    private static long residentKib(TidemarkCluster cluster, int node) throws IOException {
        Path status = Path.of("/proc/" + cluster.process(node).pid() + "/status");
        return Files.readAllLines(status).stream().filter(line -> line.startsWith("VmRSS:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", ""))).findFirst().orElseThrow();
    }

    /** Returns the highest number of any node. */
    private static long descriptors(TidemarkCluster cluster) {
        long most = 0;
        for (int node : cluster.nodes()) {
            try (Stream<Path> open = Files.list(Path.of("/proc/" + cluster.process(node).pid() + "/fd"))) {
                most = Math.max(most, open.count());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return most;
    }
}
