package io.tidemark.testing.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Deletes the log of the last replica in the ISR while the whole cluster is stopped. If that replica were elected, the
 * others would truncate all their records.
 */
class DeletedLogIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final TopicPartition PARTITION = new TopicPartition("deleted", 0);
    private static final int LAST = 3;
    private static final int RECORDS = 500;
    private static final int PATIENCE_S = 60;
    private static final Pattern PREVIEW = Pattern
            .compile("1 \\([\\d.]+ kB\\), 2 \\([\\d.]+ kB\\), 3 \\(empty\\)");

    @TempDir
    Path directory;

    @Test
    void whoeverLostItsLogDoesNotLeadAndTheOthersKeepTheirs() throws Exception {
        try (TidemarkCluster cluster = TidemarkCluster.create(directory, LAUNCHER, LAST,
                TidemarkCluster.PATIENT)) {
            cluster.startAll();
            Map<String, Object> servers = Map.of("bootstrap.servers", cluster.bootstrapServers());
            try (Admin admin = Admin.create(servers)) {
                admin.createTopics(List.of(new NewTopic(PARTITION.topic(), Map.of(0, List.of(LAST, 1, 2)))
                        .configs(Map.of("min.insync.replicas", "1")))).all()
                        .get(PATIENCE_S, TimeUnit.SECONDS);
            }
            write(servers);
            for (int node : cluster.nodes())
                assertThat(cluster.process(node).terminate()).isZero();
            delete(cluster.metadataLog(LAST).resolveSibling(PARTITION.toString()));
            cluster.startAll();
            try (Admin admin = Admin.create(servers)) {
                awaitInSync(admin, 0);
                InProcessCommand.await(cluster, ended -> PREVIEW.matcher(ended.out()).find(), "elect",
                        "unclean",
                        "--all-topics", "--dry-run");
                admin.electLeaders(ElectionType.UNCLEAN, Set.of(PARTITION)).all()
                        .get(PATIENCE_S, TimeUnit.SECONDS);
                awaitInSync(admin, LAST);
                assertThat(admin.listOffsets(Map.of(PARTITION, OffsetSpec.latest()))
                        .partitionResult(PARTITION).get(PATIENCE_S, TimeUnit.SECONDS).offset())
                        .isEqualTo(RECORDS);
            }
        }
    }

    private static void write(Map<String, Object> servers) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(servers, new StringSerializer(),
                new StringSerializer())) {
            List<Future<?>> sent = new ArrayList<>();
            for (int i = 0; i < RECORDS; i++)
                sent.add(producer.send(new ProducerRecord<>(PARTITION.topic(), "" + i)));
            for (Future<?> each : sent)
                each.get(PATIENCE_S, TimeUnit.SECONDS);
        }
    }

    /** Waits until all brokers are registered and {@code replicas} replicas are in sync. */
    private static void awaitInSync(Admin admin, int replicas) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        while (true) {
            int brokers = admin.describeCluster().nodes().get(PATIENCE_S, TimeUnit.SECONDS).size();
            TopicPartitionInfo now = admin.describeTopics(List.of(PARTITION.topic())).allTopicNames()
                    .get(PATIENCE_S, TimeUnit.SECONDS).values().iterator().next().partitions().getFirst();
            if (brokers == LAST && now.isr().size() == replicas)
                return;
            assertThat(System.nanoTime()).as("%d brokers, %s", brokers, now).isLessThan(end);
            Pause.ms(100);
        }
    }

    private static void delete(Path log) throws IOException {
        try (Stream<Path> files = Files.walk(log)) {
            for (Path each : files.sorted(Comparator.reverseOrder()).toList())
                Files.delete(each);
        }
    }
}
