package io.tidemark.testing.system.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.cluster.TopicHealth;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that is a broker and a voter gets an empty disk, and no operator helps. */
class LostDiskIT {
    private static final String TOPIC = "orders";
    private static final String RATE = "leader.replication.throttled.rate";

    @Test
    void theNodeIsReadyOnlyWhenItVotesAndItsReplicasAreInSync(@TempDir Path home) throws Exception {
        try (TidemarkCluster cluster = TidemarkCluster.create(home, ChosenServers.script("tidemark"), 3,
                TidemarkCluster.PATIENT + "controller.quorum.auto.join.enable=true\n");
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            cluster.startAll();
            cluster.process(3).await("it is ready", () -> isReady(cluster));
            fillThrottledTopic(cluster);
            Uuid former = directoryOfThirdVoter(admin);

            cluster.process(3).kill();
            Files.move(cluster.logDirectory(3), home.resolve("lost"));
            cluster.start(3);
            cluster.process(3).await("it votes",
                    () -> !Set.of(former, Uuid.ZERO_UUID).contains(directoryOfThirdVoter(admin)));
            Pause.ms(1_000);
            assertThat(isReady(cluster)).as("ready while the throttle holds its replica back").isFalse();

            InProcessCommand.run(cluster, "configs", "set", "--all-brokers", RATE + "=1000000000");
            cluster.process(3).await("it is ready", () -> isReady(cluster));
            assertThat(new TopicHealth(cluster, TOPIC).view(3).getFirst().isrNodes()).contains(3);
        }
    }

    private static void fillThrottledTopic(TidemarkCluster cluster) throws Exception {
        CreatedTopics.createAll(cluster.bootstrapServers(),
                List.of(new NewTopic(TOPIC, Map.of(0, List.of(1, 2, 3)))
                        .configs(Map.of("leader.replication.throttled.replicas", "*", "segment.bytes",
                                "1048576"))),
                Map.of());
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers()),
                new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < 50; i++)
                producer.send(new ProducerRecord<>(TOPIC, new byte[900_000])).get();
        }
        InProcessCommand.run(cluster, "configs", "set", "--all-brokers", RATE + "=1000");
    }

    private static Uuid directoryOfThirdVoter(Admin admin) {
        return admin.describeMetadataQuorum().quorumInfo().toCompletionStage().toCompletableFuture().join()
                .voters().stream()
                .filter(each -> each.replicaId() == 3).map(QuorumInfo.ReplicaState::replicaDirectoryId)
                .findFirst()
                .orElse(Uuid.ZERO_UUID);
    }

    private static boolean isReady(TidemarkCluster cluster) {
        try {
            return new ProcessBuilder(ChosenServers.script("tidemark-health").toString(), "ready",
                    "127.0.0.1:" + cluster.clientPort(3)).start().onExit().join().exitValue() == 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
