package io.tidemark.testing.system.migration;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.Seeds;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.DirectoryTree;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.KafkaCluster;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.system.migration.AdoptionPage.Step;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@linkplain KafkaAging Ages} three nodes of Kafka, and records what each serves as the leader. A mirror must serve the
 * same, and so must each replica after the adoption. The replicas differ from each other, since each has its own cleaner.
 * A seed does not repeat Kafka's timing, so a failed run keeps Kafka's files in {@code before-adoption}.
 */
@Tag(Campaign.CLIENTS)
@Campaign.Only
class AgedKafkaIT {
    private static final int SEEDS = 10;

    /** Long enough for a follower's fetch and a checkpoint of the log start offsets. */
    private static final int SETTLE_MS = 700;

    /** Longer than the {@code delete.retention.ms} of any topic. */
    private static final int TOMBSTONES_MS = 4_000;

    /** Only for Kafka's nodes. The adopted ones run on their defaults. */
    private static final String KAFKA_TIMEOUTS = """
            controller.quorum.election.timeout.ms=2000
            controller.quorum.fetch.timeout.ms=3000
            broker.heartbeat.interval.ms=500
            broker.session.timeout.ms=5000
            """;

    private static final String SETTINGS = TidemarkCluster.FEW_PARTITIONS + KAFKA_TIMEOUTS + """
            auto.create.topics.enable=false
            auto.leader.rebalance.enable=false
            replica.fetch.backoff.ms=100
            replica.fetch.wait.max.ms=300
            log.initial.task.delay.ms=0
            log.retention.check.interval.ms=500
            log.flush.start.offset.checkpoint.interval.ms=300
            log.cleaner.backoff.ms=200
            log.cleaner.dedupe.buffer.size=2097152
            """;

    @Test
    void aMirrorAndEachAdoptedReplicaServeWhatKafkaServed(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        Seeds.forEach(0, SEEDS, seed -> {
            Path home = Files.createDirectory(directory.toAbsolutePath().resolve("seed-" + seed));
            try (KafkaCluster kafka = KafkaCluster.format(home, ChosenServers.KAFKA_JARS, 3, SETTINGS)) {
                new AgedRun(home, kafka, new SplittableRandom(seed)).run();
            }
        });
    }

    /** One seed. The adopted nodes keep the addresses and the directories of {@code kafka}. */
    private static final class AgedRun {
        private final Path home;
        private final KafkaCluster kafka;
        private final SplittableRandom random;
        private final List<Integer> nodes;
        private final Map<Integer, ServedState> served = new HashMap<>();
        private final long beganNanos = System.nanoTime();
        private Map<TopicPartition, Integer> lastEpochs = Map.of();

        AgedRun(Path home, KafkaCluster kafka, SplittableRandom random) {
            this.home = home;
            this.kafka = kafka;
            this.random = random;
            nodes = new ArrayList<>(kafka.nodes());
            Collections.shuffle(nodes, random);
        }

        void run() throws Exception {
            kafka.startAll();
            try (Admin admin = admin()) {
                progress("Kafka serves");
                new KafkaAging(kafka, admin, random.split()).run();
                progress("aged");
                recordKafka(new ClusterControls(kafka, admin));
            }
            assertAll(this::assertAged, this::mirror, this::adopt);
        }

        private Admin admin() {
            return Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()));
        }

        /** Each replica applies retention by itself. After a first round all have the highest log start offset. */
        private void recordKafka(ClusterControls controls) throws Exception {
            for (int node : nodes) {
                controls.leadAllOn(node);
                Pause.ms(SETTLE_MS);
            }
            lastEpochs = controls.leaderEpochs();
            for (int node : nodes) {
                served.put(node, readFrom(node, controls));
                servedBy(node).logs()
                        .forEach((partition, log) -> progress(partition + " on " + node + ": " + log));
            }
        }

        private ServedState servedBy(int node) {
            return requireNonNull(served.get(node));
        }

        private ServedState readFrom(int node, ClusterControls controls) throws Exception {
            controls.leadAllOn(node);
            return ServedState.read(kafka, node, lastEpochs);
        }

        /** The comparisons would also pass on logs without a history. */
        private void assertAged() {
            ServedState state = servedBy(nodes.getFirst());
            Collection<ServedLog> logs = state.logs().values();
            assertThat(logs).anyMatch(ServedLog::hasGaps).anyMatch(ServedLog::hasAbortedRecords)
                    .anyMatch(each -> each.bounds().logStartOffset() > 0)
                    .anyMatch(each -> each.epochEnds().stream().distinct().count() > 2);
            assertThat(state.groupOffsets()).isNotEmpty();
            assertThat(nodes)
                    .map(node -> kafka.logDirectory(node).resolve("backlog-0/00000000000000000000.log"))
                    .anySatisfy(first -> assertThat(first).isEmptyFile());
            assertThat(kafka.logDirectory(nodes.getFirst()).resolve("cleaner-offset-checkpoint")).content()
                    .containsPattern("__consumer_offsets \\d [1-9]");
        }

        /** Copies from the node that was recorded last, which still leads. */
        private void mirror() throws Exception {
            try (MirrorSide copy = MirrorSide.tidemark(home.resolve("mirror"), "")) {
                copy.cluster().startAll();
                copy.run("mirror create aged --from " + kafka.bootstrapServers());
                try {
                    ClusterControls.eventually(() -> {
                        ServedState state = ServedState.read(copy.cluster(), 1, lastEpochs);
                        assertThat(state.differencesFrom(servedBy(nodes.getLast()), false))
                                .as("the differences of the mirror").isEmpty();
                        return state;
                    });
                } finally {
                    progress("mirrored: "
                            + InProcessCommand.execute(copy.cluster(), "mirror", "status", "aged"));
                }
            }
        }

        private void adopt() throws Exception {
            try (AdoptionPage page = new AdoptionPage(
                    nodes.stream().map(node -> kafka.logDirectory(node).getParent()).toList())) {
                page.run(Step.CHECK);
                stopKafka();
                removeKafkaTimeouts();
                page.adopt();
                page.start();
                progress("adopted");
                try (Admin admin = admin()) {
                    ClusterControls controls = new ClusterControls(kafka, admin);
                    assertAll(() -> compareAdopted(controls), this::scrub, () -> compareCompacted(controls),
                            this::scrub);
                }
                page.kill();
                for (int node : nodes) {
                    assertThat(kafka.logDirectory(node).resolveSibling("node.out")).content()
                            .doesNotContain("Damage:", "Rebuilding");
                    assertIntact(kafka.logDirectory(node));
                }
                progress("compared");
            }
        }

        /** Up to two nodes stop in order. The last one has no quorum for that. */
        private void stopKafka() throws Exception {
            int orderly = random.nextInt(nodes.size());
            for (int node : nodes.subList(0, orderly))
                kafka.process(node).terminate(Duration.ofSeconds(30));
            for (int node : nodes.subList(orderly, nodes.size()))
                kafka.process(node).kill();
            for (int node : nodes)
                DirectoryTree.copy(kafka.logDirectory(node), home.resolve("before-adoption/" + node));
            progress("Kafka has stopped, " + orderly + " nodes in order");
        }

        private void removeKafkaTimeouts() throws Exception {
            for (int node : nodes) {
                Path file = kafka.logDirectory(node).resolveSibling("server.properties");
                assertThat(file).content().contains(KAFKA_TIMEOUTS);
                Files.writeString(file, Files.readString(file).replace(KAFKA_TIMEOUTS, ""));
            }
        }

        private void compareAdopted(ClusterControls controls) throws Exception {
            List<String> differences = new ArrayList<>();
            for (int node : nodes)
                readFrom(node, controls).differencesFrom(servedBy(node), false)
                        .forEach(each -> differences.add("node " + node + ", " + each));
            assertThat(differences).as("the differences after the adoption").isEmpty();
        }

        /** Tidemark's cleaner continues where Kafka's has stopped. */
        private void compareCompacted(ClusterControls controls) throws Exception {
            controls.resumeCompaction();
            Pause.ms(TOMBSTONES_MS);
            List<String> differences = new ArrayList<>();
            for (int node : nodes) {
                ClusterControls.eventually(() -> {
                    ServedState state = readFrom(node, controls);
                    assertThat(state.recordCount()).as("the records of node %d after a compaction", node)
                            .isLessThan(servedBy(node).recordCount());
                    return state;
                }).differencesFrom(servedBy(node), true)
                        .forEach(each -> differences.add("node " + node + ", " + each));
            }
            assertThat(differences).as("the differences after a compaction").isEmpty();
        }

        private void scrub() {
            assertThat(InProcessCommand.execute(kafka, "log", "scrub", "--json").out())
                    .startsWith("{\"ok\":true")
                    .doesNotContainPattern("\"found\":[1-9]");
        }

        private static void assertIntact(Path logDirectory) {
            Command.Ended check = InProcessCommand
                    .execute(new String[] {"log", "check", logDirectory.toString()});
            assertThat(check.exitCode()).as("%s", check).isZero();
        }

        private void progress(String event) {
            System.out.printf("%s, %3.0f s: %s%n", home.getFileName(), (System.nanoTime() - beganNanos) / 1e9,
                    event);
        }
    }
}
