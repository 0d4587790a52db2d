package io.tidemark.testing.bench.mirror;

import io.tidemark.testing.bench.ClusterComparison;
import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.ProcessCost;
import io.tidemark.testing.bench.Stopwatch;
import io.tidemark.testing.bench.host.SystemSync;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.load.ProduceLoad;
import io.tidemark.testing.bench.load.TopicFiles;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.DiscardedTopics;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Copies one topic from a node of Kafka to three nodes. Only the end of each copy is measured, so that MirrorMaker's
 * start and most of its compilation do not count. The CPU time is that of the three nodes and of MirrorMaker.
 */
public final class BacklogCopyPart implements Part {
    private static final int MEGABYTES = Integer.getInteger("megabytes", 1_500);
    private static final int ROUNDS = Integer.getInteger("rounds", 3);
    private static final double UNMEASURED = 0.5;
    private static final int PARTITIONS = 12;
    private static final int NODES = 3;
    private static final int POLL_MS = 20;
    private static final int PATIENCE_S = 600;
    private static final Path MIRROR_MAKER_JARS = Path
            .of(System.getProperty("tidemark.root", ""), "testing/mirror-maker/target/lib").toAbsolutePath();

    private final String name;
    private final int valueBytes;

    /** @param name the prefix of its figures */
    public BacklogCopyPart(String name, int valueBytes) {
        this.name = name;
        this.valueBytes = valueBytes;
    }

    private record Speed(double mbPerS, double cpuSPerGb) {}

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (ServerCluster kafka = Clusters.kafka(directory.resolve("kafka"), 1, LoadTopic.NODE_SETTINGS);
                ServerCluster nodes = TidemarkCluster.create(directory.resolve("nodes"), Clusters.launcher(),
                        NODES, LoadTopic.NODE_SETTINGS)) {
            kafka.startAll();
            nodes.startAll();
            try (LoadTopic topic = LoadTopic.create(kafka, PARTITIONS, Map.of());
                    Admin source = Clusters.admin(kafka.bootstrapServers());
                    Admin admin = Clusters.admin(nodes.bootstrapServers())) {
                topic.produce(ProduceLoad.batches(valueBytes, ProduceLoad.DEFAULT_BATCH_BYTES, 1)
                        .upToMegabytes(MEGABYTES));
                Copies copies = new Copies(directory, kafka.bootstrapServers(), nodes, admin, topic.name(),
                        count(source, topic.name()), valueBytes);
                List<ClusterComparison.Pair<Speed>> rounds = ClusterComparison
                        .inTurns(1 + ROUNDS, copies::byMirror, copies::byMirrorMaker)
                        .stream().skip(1).toList();
                figures.put(name + "_mb_per_s", "mirror_maker", rounds, Speed::mbPerS);
                figures.put(name + "_cpu_s_per_gb", "mirror_maker", rounds, Speed::cpuSPerGb);
            }
        }
    }

    /** Returns the number of committed records; 0 while the topic does not exist. */
    private static long count(Admin admin, String topic) throws Exception {
        Map<TopicPartition, OffsetSpec> latest = IntStream.range(0, PARTITIONS).boxed()
                .collect(Collectors.toMap(each -> new TopicPartition(topic, each), _ -> OffsetSpec.latest()));
        try {
            return admin.listOffsets(latest).all().get().values().stream().mapToLong(each -> each.offset())
                    .sum();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException)
                return 0;
            throw e;
        }
    }

    private record Copies(Path directory, String source, ServerCluster nodes, Admin admin, String topic,
            long records, int valueBytes) {
        /** The throttle holds the copy back until the command's own JVM has all but ended. */
        Speed byMirror() throws Exception {
            mirror("create", "bench", "--from", source, "--topics", topic, "--throttle", "1000000");
            await(1);
            mirror("alter", "bench", "--throttle", "0");
            Speed speed = measure(() -> 0.0);
            mirror("failover", "bench", "--yes");
            mirror("delete", "bench", "--yes");
            deleteTopics();
            return speed;
        }

        private void mirror(String... arguments) throws Exception {
            Command.in(directory, Clusters.launcher().toString(), "mirror").with(arguments)
                    .with("-b", nodes.bootstrapServers()).output();
        }

        Speed byMirrorMaker() throws Exception {
            Process process = Command
                    .in(directory, Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                            "-Xms1g", "-Xmx2g", "-cp", MIRROR_MAKER_JARS + "/*",
                            "org.apache.kafka.connect.mirror.MirrorMaker",
                            settings().toString(), "--clusters", "new")
                    .start(directory.resolve("mirror-maker.out"), directory.resolve("mirror-maker.err"));
            try {
                return measure(() -> ProcessCost.of(process.pid()).cpuS());
            } finally {
                process.destroyForcibly().waitFor();
                deleteTopics();
            }
        }

        /** Tuned for throughput; its defaults have one task and small batches. */
        private Path settings() throws IOException {
            return Files.writeString(directory.resolve("mirror-maker.properties"), """
                    clusters = old, new
                    old.bootstrap.servers = %s
                    new.bootstrap.servers = %s
                    old->new.enabled = true
                    old->new.topics = %s
                    replication.policy.class = org.apache.kafka.connect.mirror.IdentityReplicationPolicy
                    replication.factor = 3
                    offset-syncs.topic.location = target
                    sync.topic.acls.enabled = false
                    emit.checkpoints.enabled = false
                    emit.heartbeats.enabled = false
                    tasks.max = %d
                    old.consumer.receive.buffer.bytes = -1
                    new.producer.send.buffer.bytes = -1
                    new.producer.batch.size = 262144
                    new.producer.linger.ms = 20
                    new.producer.enable.idempotence = true
                    """.formatted(source, nodes.bootstrapServers(), topic,
                    Runtime.getRuntime().availableProcessors()));
        }

        private Speed measure(Callable<Double> otherCpuS) throws Exception {
            long before = await((long) (records * UNMEASURED));
            double cpuBefore = ProcessCost.of(nodes).cpuS() + otherCpuS.call();
            Stopwatch time = new Stopwatch();
            if (await(records) != records || before == records)
                throw new IllegalStateException("The copy has duplicates, or was too fast to measure");
            double megabytes = (records - before) * valueBytes / 1e6;
            return new Speed(megabytes / time.stop().wallS(),
                    (ProcessCost.of(nodes).cpuS() + otherCpuS.call() - cpuBefore) / megabytes * 1e3);
        }

        private long await(long wanted) throws Exception {
            for (int i = 0; i < PATIENCE_S * 1_000 / POLL_MS; i++) {
                long copied = count(admin, topic);
                if (copied >= wanted)
                    return copied;
                Pause.ms(POLL_MS);
            }
            throw new IllegalStateException(
                    "Failed to copy " + wanted + " records within " + PATIENCE_S + " s");
        }

        /** MirrorMaker's own topics go too, so that it begins again. */
        private void deleteTopics() throws Exception {
            DiscardedTopics.delete(admin, admin.listTopics().names().get()).get();
            for (int node : nodes.nodes())
                TopicFiles.awaitGone(topic, nodes.logDirectory(node));
            SystemSync.sync(directory);
        }
    }
}
