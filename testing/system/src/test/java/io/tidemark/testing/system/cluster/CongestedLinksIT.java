package io.tidemark.testing.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.Namespaces;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.cluster.TopicHealth;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes more than the links between three nodes can carry, so that heartbeats wait in full queues or are dropped. */
class CongestedLinksIT {
    private static final int NODES = 3;
    private static final int PARTITIONS = 12;
    private static final String TOPIC = "congested";
    private static final String BULK_TOPIC = "bulk";
    private static final int PATIENCE_MS = 90_000;

    /** A packet waits for up to 3 s, which is longer than a broker's session. */
    private static final int LINK_KILOBITS = 1_000;
    private static final int QUEUE_BYTES = 400_000;

    /** Each topic gets more than the links can carry. */
    private static final int RECORDS = 600;
    private static final int INTERVAL_MS = 50;
    private static final int RECORD_BYTES = 20_000;

    /** Nodes that have just started are patient in any case. */
    private static final int SETTLE_MS = 10_000;

    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");

    @TempDir
    Path directory;

    @Test
    void fullQueuesChangeNeitherLeadersNorTheActiveController() throws Exception {
        try (Namespaces namespaces = makeOrSkip();
                TidemarkCluster cluster = TidemarkCluster.create(directory, LAUNCHER, NODES, "",
                        namespaces)) {
            cluster.startAll();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
                admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) NODES),
                        new NewTopic(BULK_TOPIC, NODES, (short) NODES))).all()
                        .get(PATIENCE_MS, TimeUnit.MILLISECONDS);
                TopicHealth health = new TopicHealth(cluster, TOPIC);
                health.await(admin, PATIENCE_MS);
                Pause.ms(SETTLE_MS);
                List<Integer> leaderEpochs = leaderEpochs(health);
                long quorumEpoch = quorumEpoch(admin);

                overload(cluster, namespaces);

                assertThat(quorumEpoch(admin)).as("epoch of the quorum").isEqualTo(quorumEpoch);
                assertThat(leaderEpochs(health)).as("leader epochs").isEqualTo(leaderEpochs);
            }
        }
    }

    private static void overload(TidemarkCluster cluster, Namespaces namespaces) throws Exception {
        try (KafkaProducer<byte[], byte[]> producer = producer(cluster, "all");
                KafkaProducer<byte[], byte[]> bulk = producer(cluster, "1")) {
            namespaces.narrowLinks(LINK_KILOBITS, QUEUE_BYTES);
            List<Future<RecordMetadata>> sent = new ArrayList<>();
            for (int i = 0; i < RECORDS; i++) {
                sent.add(producer
                        .send(new ProducerRecord<>(TOPIC, i % PARTITIONS, null, new byte[RECORD_BYTES])));
                sent.add(
                        bulk.send(new ProducerRecord<>(BULK_TOPIC, i % NODES, null, new byte[RECORD_BYTES])));
                Pause.ms(INTERVAL_MS);
            }
            namespaces.widenLinks();
            for (Future<RecordMetadata> each : sent) each.get(PATIENCE_MS, TimeUnit.MILLISECONDS);
        }
    }

    private static KafkaProducer<byte[], byte[]> producer(TidemarkCluster cluster, String acks) {
        return new KafkaProducer<>(Map.of("bootstrap.servers", cluster.bootstrapServers(), "acks", acks),
                new ByteArraySerializer(), new ByteArraySerializer());
    }

    private static List<Integer> leaderEpochs(TopicHealth health) throws IOException {
        return health.view(1).stream().map(MetadataResponsePartition::leaderEpoch).toList();
    }

    private static long quorumEpoch(Admin admin) throws Exception {
        return admin.describeMetadataQuorum().quorumInfo().get(PATIENCE_MS, TimeUnit.MILLISECONDS)
                .leaderEpoch();
    }

    private static Namespaces makeOrSkip() {
        try {
            return Namespaces.make(NODES);
        } catch (IOException notHere) {
            return Assumptions.abort(String.valueOf(notHere.getMessage()));
        }
    }
}
