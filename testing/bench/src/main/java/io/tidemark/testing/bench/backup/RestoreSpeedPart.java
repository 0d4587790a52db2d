package io.tidemark.testing.bench.backup;

import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.ProcessCost;
import io.tidemark.testing.bench.Stopwatch;
import io.tidemark.testing.bench.host.NodeHeap;
import io.tidemark.testing.bench.host.SystemSync;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.load.ProduceLoad;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.DirectoryTree;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.SeaweedBucket;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Restores a backup, and one of ten times the size, each into a new node with a small heap. The plain download uses the
 * same client with eight threads, and writes each object into a file.
 */
public final class RestoreSpeedPart implements Part {
    private static final int MEGABYTES = Integer.getInteger("megabytes", 3_000);
    private static final int PARTITIONS = 12;
    private static final int THREADS = 8;

    private record Restore(double mbPerS, double peakMegabytes) {}

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (SeaweedBucket bucket = new SeaweedBucket(directory.resolve("weed"), "127.0.0.1")) {
            backUp(directory, bucket, "small", MEGABYTES / 10, new Figures());
            backUp(directory, bucket, "large", MEGABYTES, figures);

            Restore large = restore(directory, bucket, "large", MEGABYTES);
            double downloadMbPerS = MEGABYTES / downloadSeconds(directory, bucket, "large");
            figures.put("restore_mb_per_s", large.mbPerS());
            figures.put("download_mb_per_s", downloadMbPerS);
            figures.put("restore_to_download_ratio", large.mbPerS() / downloadMbPerS);
            figures.put("restore_peak_rss_mb", large.peakMegabytes());
            double liveBytes = peakLiveBytes(directory, bucket, "large");
            figures.put("restore_live_heap_mb", liveBytes / 1e6);
            figures.put("restore_live_heap_ratio", liveBytes / peakLiveBytes(directory, bucket, "small"));
        }
    }

    private static TidemarkCluster node(Path directory, SeaweedBucket bucket, String prefix)
            throws IOException {
        DirectoryTree.delete(directory.resolve("node"));
        return SeaweedBucket.cluster(directory.resolve("node"), Clusters.launcher(), 1,
                LoadTopic.NODE_SETTINGS + bucket.backupSettings(prefix) + "backup.interval.ms=0",
                "TIDEMARK_OPTS=-Xmx256m");
    }

    private static void backUp(Path directory, SeaweedBucket bucket, String prefix, int megabytes,
            Figures figures) throws Exception {
        try (TidemarkCluster node = node(directory, bucket, prefix)) {
            node.startAll();
            try (LoadTopic topic = LoadTopic.create(node, PARTITIONS, Map.of())) {
                topic.produce(ProduceLoad.batches(1_024, ProduceLoad.DEFAULT_BATCH_BYTES, 1)
                        .upToMegabytes(megabytes));
                double cpuBefore = ProcessCost.of(node).cpuS();
                Stopwatch time = new Stopwatch();
                Command.Ended created = Command.in(directory, Clusters.launcher().toString(), "backup",
                        "create", "-b", node.bootstrapServers()).run(Duration.ofMinutes(30));
                if (!created.isGood())
                    throw new IllegalStateException(created.complaint());
                figures.put("backup_mb_per_s", megabytes / time.stop().wallS());
                figures.put("backup_cpu_s_per_gb",
                        (ProcessCost.of(node).cpuS() - cpuBefore) / megabytes * 1e3);
            }
        }
    }

    /** The dry run loads the classes of the command and of the S3 client, which the download has loaded too. */
    private static Restore restore(Path directory, SeaweedBucket bucket, String prefix, int megabytes)
            throws Exception {
        try (TidemarkCluster node = node(directory, bucket, prefix)) {
            node.startAll();
            InProcessCommand.run(node, "backup", "restore", "--dry-run");
            SystemSync.sync(directory);
            Stopwatch time = new Stopwatch();
            InProcessCommand.run(node, "backup", "restore");
            SystemSync.sync(directory);
            return new Restore(megabytes / time.stop().wallS(), peakMegabytes(node.process(1).pid()));
        }
    }

    /** A restore of its own, since each sample stops the node. The resident size would count garbage too. */
    private static double peakLiveBytes(Path directory, SeaweedBucket bucket, String prefix)
            throws Exception {
        try (TidemarkCluster node = node(directory, bucket, prefix)) {
            node.startAll();
            CompletableFuture<Void> restore = CompletableFuture
                    .runAsync(() -> InProcessCommand.run(node, "backup", "restore"));
            long peak = 0;
            while (!restore.isDone())
                peak = Math.max(peak, NodeHeap.liveBytes(node.process(1).pid()));
            restore.get();
            return (double) peak;
        }
    }

    private static double peakMegabytes(long pid) throws IOException {
        return Files.readAllLines(Path.of("/proc", Long.toString(pid), "status")).stream()
                .filter(each -> each.startsWith("VmHWM"))
                .mapToDouble(each -> Double.parseDouble(each.replaceAll("\\D", "")) * 1_024 / 1e6).sum();
    }

    private static double downloadSeconds(Path directory, SeaweedBucket bucket, String prefix)
            throws Exception {
        DirectoryTree.delete(directory.resolve("node"));
        try (ObjectStore store = bucket.open(prefix);
                ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            List<Callable<Path>> downloads = new ArrayList<>();
            store.list("",
                    object -> downloads
                            .add(() -> Files.write(directory.resolve(object.name().replace('/', '-')),
                                    store.read(object.name(), 0, (int) object.size()).array())));
            Stopwatch time = new Stopwatch();
            for (Future<Path> each : threads.invokeAll(downloads))
                each.get();
            SystemSync.sync(directory);
            return time.stop().wallS();
        }
    }
}
