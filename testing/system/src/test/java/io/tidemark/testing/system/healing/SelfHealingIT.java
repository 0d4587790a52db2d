package io.tidemark.testing.system.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Damages the files of three running nodes while clients write to them, and read from two of them: {@code tidemark log
 * scrub} repairs everything that readers have not met yet, and no client notices. {@code -Dseed=N} repeats a run's
 * damage.
 */
class SelfHealingIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final List<TopicPartition> PARTITIONS = IntStream.range(0, 3)
            .mapToObj(each -> new TopicPartition("healed", each)).toList();
    private static final int NODES = 3;
    private static final int SEGMENT_BYTES = 1 << 20;

    /** Writes of 100 records to each partition before the damage: four closed segments, and a part of the next one. */
    private static final int FIRST_WRITES = 48;

    private static final int FLIPPED_BITS = 50;
    private static final int PATIENCE_S = 120;

    @TempDir
    Path directory;

    @Test
    void aScrubRepairsAllReplicasAndReadersNoticeNothing() throws Exception {
        long seed = Long.getLong("seed", System.nanoTime() & 0xffff);
        System.err.println("self-healing: -Dseed=" + seed + " repeats it");
        try (TidemarkCluster cluster = TidemarkCluster.create(directory, this::data, LAUNCHER, NODES,
                node -> TidemarkCluster.PATIENT + "broker.rack=rack-" + node
                        + "\nreplica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector")) {
            cluster.startAll();
            createTopic(cluster);
            CheckedRecords records = new CheckedRecords(cluster.bootstrapServers(), PARTITIONS);
            AtomicInteger writes = new AtomicInteger();
            records.write(0, () -> writes.getAndIncrement() == FIRST_WRITES);

            AtomicBoolean isOver = new AtomicBoolean();
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                List<Future<Long>> readers = new ArrayList<>();
                for (int node = 1; node < NODES; node++) {
                    String rack = "rack-" + node;
                    readers.add(threads.submit(() -> records.read(rack, isOver::get)));
                }
                Future<?> writer = threads
                        .submit(() -> records.write(100L * FIRST_WRITES, isOver::get));
                damage(new Random(seed));
                String result = tidemark("log", "scrub", "--json", "--bootstrap-server",
                        cluster.bootstrapServers());
                isOver.set(true);
                assertThat(result).startsWith("{\"ok\":true").containsPattern("\"repaired\":[1-9]");
                writer.get(PATIENCE_S, TimeUnit.SECONDS);
                for (Future<Long> each : readers)
                    assertThat(each.get(PATIENCE_S, TimeUnit.SECONDS)).isPositive();
            }
            for (int node : cluster.nodes())
                assertThat(cluster.process(node).terminate()).isZero();
        }
        requireEqualReplicas();
    }

    private Path data(int node) {
        return directory.resolve("node-" + node).resolve("data");
    }

    private static void createTopic(TidemarkCluster cluster) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            admin.createTopics(
                    List.of(new NewTopic(PARTITIONS.getFirst().topic(), PARTITIONS.size(), (short) 3)
                            .configs(Map.of("segment.bytes", Integer.toString(SEGMENT_BYTES),
                                    "min.insync.replicas",
                                    "2"))))
                    .all().get(PATIENCE_S, TimeUnit.SECONDS);
        }
    }

    private void damage(Random random) throws IOException {
        ClosedSegments segments = new ClosedSegments(
                IntStream.rangeClosed(1, NODES).mapToObj(this::data).toList(), PARTITIONS, random);
        assertThat(segments.stripeCount()).isGreaterThan(FLIPPED_BITS + 2);
        for (int i = 0; i < FLIPPED_BITS; i++)
            segments.flipBit();
        segments.zeroPage();
        segments.truncateFile();
    }

    /** Runs a command that must succeed; returns its output. */
    private String tidemark(String... words) throws Exception {
        List<String> command = new ArrayList<>(List.of(LAUNCHER.toString()));
        command.addAll(List.of(words));
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(command).redirectOutput(output.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        assertThat(process.waitFor(PATIENCE_S, TimeUnit.SECONDS)).isTrue();
        String text = Files.readString(output);
        assertThat(process.exitValue()).as(text).isZero();
        return text;
    }

    private void requireEqualReplicas() throws Exception {
        for (int node = 1; node <= NODES; node++)
            assertThat(tidemark("log", "check", data(node).toString())).contains(" 0 damaged");
        for (TopicPartition each : PARTITIONS) {
            byte[] first = ClosedSegments.content(data(1), each);
            assertThat(first.length).isGreaterThan(4 * SEGMENT_BYTES);
            for (int node = 2; node <= NODES; node++)
                assertThat(ClosedSegments.content(data(node), each)).as("%s on node %d", each, node)
                        .isEqualTo(first);
        }
    }
}
