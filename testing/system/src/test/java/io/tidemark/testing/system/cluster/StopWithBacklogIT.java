package io.tidemark.testing.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.ServerProcess;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader that is stopped lets its follower copy the records that it has acknowledged with acks=1. */
class StopWithBacklogIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final TopicPartition PARTITION = new TopicPartition("events", 0);
    private static final int RECORDS = 20;
    private static final int PATIENCE_S = 120;

    @Test
    void theNextLeaderHasAllAcknowledgedRecords(@TempDir Path directory) throws Exception {
        try (TidemarkCluster cluster = TidemarkCluster.create(directory, LAUNCHER, 1,
                TidemarkCluster.PATIENT);
                Admin admin = Admin.create(
                        Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers()))) {
            cluster.start(1);
            List<Integer> replicas = List.of(cluster.addBroker(), cluster.addBroker());
            for (int each : replicas)
                cluster.start(each);
            admin.createTopics(List.of(new NewTopic(PARTITION.topic(), Map.of(0, replicas))
                    .configs(Map.of("min.acks", "1")))).all()
                    .get(PATIENCE_S, TimeUnit.SECONDS);
            ServerProcess leader = cluster.process(replicas.getFirst());
            ServerProcess follower = cluster.process(replicas.getLast());
            writeWhileHanging(cluster, follower);

            ProcessHandle.of(leader.pid()).orElseThrow().destroy();
            follower.await("the leader waits or ends", () -> !leader.isAlive() || isWaiting(leader));
            follower.goOn();

            assertThat(leader.awaitEnd()).isZero();
            assertThat(admin.listOffsets(Map.of(PARTITION, OffsetSpec.latest())).partitionResult(PARTITION)
                    .get(PATIENCE_S, TimeUnit.SECONDS).offset()).isEqualTo(RECORDS);
        }
    }

    private static void writeWhileHanging(TidemarkCluster cluster, ServerProcess follower) throws Exception {
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers(),
                        ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false, ProducerConfig.ACKS_CONFIG, "1"),
                new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>(PARTITION.topic(), new byte[100])).get(PATIENCE_S,
                        TimeUnit.SECONDS);
                if (i == 0)
                    follower.hang();
            }
        }
    }

    private static boolean isWaiting(ServerProcess leader) {
        try {
            return leader.output().contains("Waiting for the followers");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
