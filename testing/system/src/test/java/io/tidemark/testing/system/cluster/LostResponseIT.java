package io.tidemark.testing.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A leader replicates a producer's records, but its responses are lost. The producer continues with the next leader,
 * and then retries the first records, which that leader already has.
 */
class LostResponseIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final TopicPartition PARTITION = new TopicPartition("late", 0);
    /**
     * A partition of another node: the client sends its metadata requests there, since it has nothing in flight to that
     * node.
     */
    private static final TopicPartition OTHER = new TopicPartition("late", 1);
    private static final String CLIENT = "late-producer";
    private static final int NODES = 3;

    /** The maximum number of requests that the client has in flight to a broker. */
    private static final int HELD = 5;
    private static final int AFTERWARDS = 20;
    private static final int PATIENCE_S = 30;

    @TempDir
    Path directory;

    private final List<Future<RecordMetadata>> sent = new ArrayList<>();

    @Test
    void whatComesAgainLateIsAcknowledgedAndHoldsNothingUp() throws Exception {
        int proxyPort = FreePorts.take(1).getFirst();
        try (TidemarkCluster cluster = TidemarkCluster.create(directory,
                node -> directory.resolve("node-" + node).resolve("data"), LAUNCHER, NODES,
                node -> "auto.leader.rebalance.enable=false\n"
                        + (node == 1 ? "advertised.listeners=PLAINTEXT://127.0.0.1:" + proxyPort : ""));
                HoldingProxy proxy = new HoldingProxy(proxyPort, cluster.clientPort(1), CLIENT)) {
            cluster.startAll();
            Map<String, Object> servers = Map.of("bootstrap.servers", "127.0.0.1:" + cluster.clientPort(2));
            try (Admin admin = Admin.create(servers);
                    KafkaProducer<String, String> producer = producer(servers)) {
                admin.createTopics(List.of(new NewTopic(PARTITION.topic(),
                        Map.of(PARTITION.partition(), List.of(1, 2, 3), OTHER.partition(),
                                List.of(2, 3, 1)))))
                        .all().get(PATIENCE_S, TimeUnit.SECONDS);
                sent.add(producer.send(new ProducerRecord<>(OTHER.topic(), OTHER.partition(), "", "")));
                send(producer, 1);
                awaitAll();
                proxy.hold();
                send(producer, HELD);
                lead(admin, 2);
                List<Future<RecordMetadata>> held = List.copyOf(sent);
                sent.clear();
                send(producer, AFTERWARDS);
                awaitAll();
                assertThat(held).noneMatch(Future::isDone);

                proxy.cut();
                sent.addAll(held);
                awaitAll();
                assertThat(admin.listOffsets(Map.of(PARTITION, OffsetSpec.latest()))
                        .partitionResult(PARTITION).get(PATIENCE_S, TimeUnit.SECONDS).offset())
                        .as("each is there once").isEqualTo(1 + HELD + AFTERWARDS);
            }
        }
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> servers) {
        Map<String, Object> config = new HashMap<>(servers);
        config.put("client.id", CLIENT);
        config.put("linger.ms", 0);
        config.put("metadata.max.age.ms", 100);
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    /** Sends each record in a batch of its own. */
    private void send(KafkaProducer<String, String> producer, int count) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            sent.add(producer
                    .send(new ProducerRecord<>(PARTITION.topic(), PARTITION.partition(), "", "" + i)));
            Pause.ms(50);
        }
    }

    private void awaitAll() throws Exception {
        for (Future<RecordMetadata> each : sent)
            each.get(PATIENCE_S, TimeUnit.SECONDS);
        sent.clear();
    }

    private static void lead(Admin admin, int node) throws Exception {
        admin.alterPartitionReassignments(
                Map.of(PARTITION, Optional.of(new NewPartitionReassignment(List.of(node, 3, 1))))).all()
                .get(PATIENCE_S, TimeUnit.SECONDS);
        admin.electLeaders(ElectionType.PREFERRED, Set.of(PARTITION)).all().get(PATIENCE_S, TimeUnit.SECONDS);
    }
}
