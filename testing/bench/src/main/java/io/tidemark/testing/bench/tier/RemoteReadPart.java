package io.tidemark.testing.bench.tier;

import static io.tidemark.testing.cluster.TieredCluster.await;
import static io.tidemark.testing.cluster.TieredCluster.get;

import io.tidemark.testing.bench.ChildJvm;
import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.cluster.S3Bucket;
import io.tidemark.testing.cluster.SystemCommand;
import io.tidemark.testing.cluster.TieredCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.IntPredicate;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * Writes 4 GB ({@code -Dmegabytes=N}) through a partition with 64 MB of local retention on three nodes, and as much into
 * one that stays on their disks. Reads both from the beginning: once alone for the speed, and once at the lowest priority
 * beside a live client, whose p99 is the median of windows of two seconds.
 */
public final class RemoteReadPart implements Part {
    private static final int RECORDS = Integer.getInteger("megabytes", 4_000)
            * (1_000_000 / BulkClient.RECORD_BYTES);
    private static final int LOCAL_BYTES = 64_000_000;
    private static final int WINDOW_RECORDS = 2_000;
    private static final int CALM_WINDOWS = 10;
    private static final String SETTINGS = "remote.log.manager.task.interval.ms=1000\n";

    private final String prefix;
    private final boolean usesS3;

    /** @param usesS3 whether the store is an S3 server in this process, or a directory */
    public RemoteReadPart(String name, boolean usesS3) {
        this.prefix = name + "_";
        this.usesS3 = usesS3;
    }

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        Path store = Files.createDirectory(directory.resolve("store"));
        if (!usesS3) {
            measure(directory, "remote.log.storage.url=" + store.toUri(), figures);
            return;
        }
        try (S3Bucket bucket = new S3Bucket(store)) {
            measure(directory, bucket.settings(), figures);
        }
    }

    private void measure(Path directory, String store, Figures figures) throws Exception {
        try (TieredCluster cluster = new TieredCluster(directory, Clusters.launcher(), SETTINGS + store)) {
            fill(cluster, figures);
            String servers = cluster.nodes().bootstrapServers();
            double local = bulk("read", servers, "local");
            double remote = bulk("read", servers, "remote");
            figures.put(prefix + "local_read_mb_s", local);
            figures.put(prefix + "remote_read_mb_s", remote);
            figures.put(prefix + "read_ratio", remote / local);
            measureLive(servers, figures);
        }
    }

    private void fill(TieredCluster cluster, Figures figures) throws Exception {
        Map<Integer, List<Integer>> replicas = Map.of(0, List.of(1, 2, 3));
        get(cluster
                .admin().createTopics(List.of(new NewTopic("live", replicas), new NewTopic("local", replicas),
                        new NewTopic("remote", replicas)
                                .configs(Map.of("remote.storage.enable", "true", "segment.bytes",
                                        "" + LOCAL_BYTES / 2, "local.retention.bytes", "" + LOCAL_BYTES,
                                        "file.delete.delay.ms", "100"))))
                .all());
        TopicPartition partition = new TopicPartition("remote", 0);
        long begin = System.nanoTime();
        bulk("write", cluster.nodes().bootstrapServers(), "remote");
        for (int node : cluster.nodes().nodes())
            await("the records have left node " + node,
                    () -> cluster.bytesOnDisk(node, partition) < 2 * LOCAL_BYTES);
        figures.put(prefix + "write_and_upload_mb_s",
                1e3 * RECORDS * BulkClient.RECORD_BYTES / (double) (System.nanoTime() - begin));
        figures.put(prefix + "only_remote_share",
                (double) cluster.offset(partition, OffsetSpec.earliestLocal()) / RECORDS);
        bulk("write", cluster.nodes().bootstrapServers(), "local");
        SystemCommand.run("sync");
    }

    private static double bulk(String mode, String servers, String topic)
            throws IOException, InterruptedException {
        return Double.parseDouble(ChildJvm.run(BulkClient.class, mode, servers, topic, "" + RECORDS).strip());
    }

    private void measureLive(String servers, Figures figures) throws Exception {
        Process live = ChildJvm.start(LiveClient.class, servers, "live");
        try (PrintStream requests = new PrintStream(live.getOutputStream(), true, StandardCharsets.UTF_8);
                BufferedReader answers = live.inputReader()) {
            Callable<Double> window = () -> {
                requests.println(WINDOW_RECORDS);
                return Double.parseDouble(answers.readLine());
            };
            medianOf(window, count -> count < CALM_WINDOWS); // until the nodes and the client are compiled
            double calm = medianOf(window, count -> count < CALM_WINDOWS);
            figures.put(prefix + "calm_p99_ms", calm);
            for (String topic : List.of("local", "remote")) {
                Process reader = ChildJvm.start(BulkClient.class, "read-idle", servers, topic, "" + RECORDS);
                double p99 = medianOf(window, count -> count == 0 || reader.isAlive());
                figures.put(prefix + topic + "_read_beside_live_mb_s",
                        Double.parseDouble(reader.inputReader().readLine()));
                figures.put(prefix + topic + "_read_p99_ratio", p99 / calm);
            }
        } finally {
            live.destroy();
        }
    }

    private static double medianOf(Callable<Double> window, IntPredicate goesOn) throws Exception {
        List<Double> all = new ArrayList<>();
        while (goesOn.test(all.size()))
            all.add(window.call());
        return Figures.median(all.stream().mapToDouble(each -> each).toArray());
    }
}
