package io.tidemark.testing.system.healing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.LoopImages;
import io.tidemark.testing.cluster.LoopImages.VolumeType;
import io.tidemark.testing.cluster.SteadyProducer;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.cluster.TopicHealth;
import io.tidemark.testing.cluster.WrittenRecords;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Another program takes the last byte of a leader's disk while a producer writes with acks=all. The other replicas have
 * room, so they lead, and the producer goes on within seconds. Later there is room again, and the leader comes back.
 */
@Tag(Campaign.PROCESSES)
class FullLeaderIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final String TOPIC = "full";
    private static final int NODES = 3;
    private static final int MEGABYTES = 192;

    /** Much longer than it takes, since other tests may run beside this one. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(15);

    @TempDir
    Path directory;

    /** Each takes more than a minute. */
    static List<VolumeType> types() {
        return Campaign.isRunning() ? List.of(VolumeType.values())
                : List.of(VolumeType.EXT4);
    }

    @ParameterizedTest
    @MethodSource("types")
    void writersGoOnWithTheReplicasThatHaveRoom(VolumeType type) throws Exception {
        List<String> whyNot = new ArrayList<>();
        try (LoopImages images = LoopImages.make(directory, type, 1, MEGABYTES, whyNot)) {
            assumeTrue(whyNot.isEmpty(), () -> "needs root, loop devices and " + type + ": " + whyNot);
            try (TidemarkCluster cluster = TidemarkCluster.create(directory,
                    node -> (node == 1 ? images.directory(0) : directory).resolve("data-" + node), LAUNCHER,
                    NODES, _ -> TidemarkCluster.PATIENT + "leader.imbalance.check.interval.seconds=5\n")) {
                cluster.startAll();
                writeWhileADiskFills(cluster, images.directory(0));
                for (int node : cluster.nodes())
                    assertThat(cluster.process(node).terminate()).isZero();
            }
        }
    }

    private void writeWhileADiskFills(TidemarkCluster cluster, Path volume) throws Exception {
        Path other = volume.resolve("other");
        Map<String, Object> connection = Map.of("bootstrap.servers", cluster.bootstrapServers());
        TopicHealth health = new TopicHealth(cluster, TOPIC);
        try (Admin admin = Admin.create(connection)) {
            admin.createTopics(List.of(new NewTopic(TOPIC, NODES, (short) NODES)
                    .configs(Map.of("min.insync.replicas", "2")))).all().get();
            health.await(admin, LONGEST_PAUSE.toMillis());
        }
        try (SteadyProducer producer = new SteadyProducer(connection, TOPIC, NODES,
                SteadyProducer.DEFAULT_REQUEST_TIMEOUT_MS)) {
            cluster.process(1).await("records are written", () -> producer.acknowledged() > 1_000);
            producer.resetLongestPauses();
            OtherProgram.fill(other, volume.resolve("data-1"));
            cluster.process(2).await("broker 1 leads nothing", () -> leads(health) == 0);
            long before = producer.acknowledged();
            cluster.process(2).await("records are written", () -> producer.acknowledged() > before + 1_000);
            System.out.println("The longest pauses of the partitions in ms: " + producer.longestPausesMs());
            assertThat(producer.longestPausesMs().values())
                    .allMatch(each -> each < LONGEST_PAUSE.toMillis());

            Files.delete(other);
            // The leader comes back after a minute with room.
            producer.sendEvery(Duration.ofMillis(100));
            cluster.process(1).await("broker 1 leads again", () -> leads(health) == 1);
            producer.finish();
            assertThat(producer.failures()).isEmpty();
            assertThat(WrittenRecords.read(connection, TOPIC, NODES).compare(producer.acknowledgedNumbers()))
                    .isEmpty();
        }
    }

    /** How many partitions broker 1 leads. */
    private static long leads(TopicHealth health) {
        try {
            return health.view(2).stream().filter(each -> each.leaderId() == 1).count();
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
