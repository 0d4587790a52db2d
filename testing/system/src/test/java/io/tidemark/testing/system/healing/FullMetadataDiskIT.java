package io.tidemark.testing.system.healing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.common.disk.BallastDisk;
import io.tidemark.testing.cluster.LoopImages;
import io.tidemark.testing.cluster.LoopImages.VolumeType;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Other programs take the last byte of the disks that have only the metadata log. The controllers go on: they elect
 * another one when the active one dies, commit changes, take snapshots, and start again there.
 */
class FullMetadataDiskIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final int NODES = 3;
    private static final int MEGABYTES = 96;
    private static final int MAX_ATTEMPTS = 3;

    /** So many topics, each with a large config, are more than a snapshot is taken after. */
    private static final int TOPICS = 120;
    private static final String LARGE = IntStream.range(0, 2_000).mapToObj(each -> each + ":1")
            .collect(Collectors.joining(","));

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource
    void theMetadataLogGoesOnOnFullDisks(VolumeType type) throws Exception {
        List<String> whyNot = new ArrayList<>();
        try (LoopImages images = LoopImages.make(directory, type, NODES, MEGABYTES, whyNot)) {
            assumeTrue(whyNot.isEmpty(), () -> "needs root, loop devices and " + type + ": " + whyNot);
            IntFunction<Path> metadata = node -> images.directory(node - 1).resolve("metadata");
            try (TidemarkCluster cluster = TidemarkCluster.create(directory,
                    node -> directory.resolve("data-" + node), LAUNCHER, NODES,
                    node -> "metadata.log.dir=" + metadata.apply(node) + "\n");
                    Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
                cluster.startAll();
                for (int node : cluster.nodes()) {
                    Path ballast = metadata.apply(node).resolve(BallastDisk.FILE_NAME);
                    cluster.process(node).await("there is ballast", () -> Files.exists(ballast));
                    OtherProgram.fill(images.directory(node - 1).resolve("other"), metadata.apply(node));
                }

                int active = admin.describeMetadataQuorum().quorumInfo().get().leaderId();
                cluster.process(active).kill();
                createTopics(admin);
                for (int node : cluster.nodes()) {
                    if (node != active)
                        cluster.process(node).await("there is a snapshot",
                                () -> hasSnapshot(metadata.apply(node)));
                }
                cluster.start(active);
                assertThat(admin.listTopics().names().get()).hasSize(TOPICS);
                for (int node : cluster.nodes())
                    assertThat(cluster.process(node).terminate()).isZero();
            }
        }
    }

    private static void createTopics(Admin admin) throws Exception {
        for (int i = 0; i < TOPICS; i++) {
            NewTopic topic = new NewTopic("topic-" + i, 1, (short) 1)
                    .configs(Map.of("leader.replication.throttled.replicas", LARGE));
            int attempts = 1;
            while (!isCreated(admin, topic))
                assertThat(attempts++).isLessThan(MAX_ATTEMPTS);
        }
    }

    /** False if the controller died meanwhile, so that nobody knows. */
    private static boolean isCreated(Admin admin, NewTopic topic) throws Exception {
        try {
            admin.createTopics(List.of(topic)).all().get();
            return true;
        } catch (ExecutionException e) {
            assertThat(e.getCause()).isInstanceOfAny(TimeoutException.class, TopicExistsException.class);
            return e.getCause() instanceof TopicExistsException;
        }
    }

    private static boolean hasSnapshot(Path metadata) {
        String[] names = metadata.resolve("__cluster_metadata-0/snapshots").toFile().list();
        return names != null && Arrays.stream(names).anyMatch(each -> each.startsWith("snapshot_"));
    }
}
