package io.tidemark.testing.bench.backup;

import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.RemoteStorageUrl;
import io.tidemark.replication.s3.ObjectStores;
import io.tidemark.replication.s3.S3Connection;
import io.tidemark.testing.bench.ClusterComparison;
import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.load.LoadReport;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.load.ProduceLoad;
import io.tidemark.testing.cluster.DirectoryTree;
import io.tidemark.testing.cluster.SeaweedBucket;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes as fast as three new nodes accept it: with scheduled restore points in a directory, without
 * {@code backup.url}, and with points in a bucket. Every other round has the reverse order.
 */
public final class BackedUpWritersPart implements Part {
    private static final int INTERVAL_S = Integer.getInteger("interval.seconds", 60);
    private static final int BATCH_BYTES = Integer.getInteger("batch.bytes", 1_024);
    private static final int ROUNDS = Integer.getInteger("rounds", 3);
    private static final int VALUE_BYTES = 100;
    private static final int PARTITIONS = 12;
    private static final int PRODUCERS = 4;

    private record Turn(LoadReport load, long backupThreads) {}

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        List<Long> threadsWhenOff = new ArrayList<>();
        List<ClusterComparison.Pair<LoadReport>> inDirectory = new ArrayList<>();
        List<ClusterComparison.Pair<LoadReport>> inBucket = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            boolean isReversed = round % 2 == 1;
            LoadReport first = isReversed ? withBucket(directory) : withDirectory(directory);
            Turn off = write(directory, "");
            LoadReport last = isReversed ? withDirectory(directory) : withBucket(directory);
            inDirectory.add(new ClusterComparison.Pair<>(isReversed ? last : first, off.load()));
            inBucket.add(new ClusterComparison.Pair<>(isReversed ? first : last, off.load()));
            threadsWhenOff.add(off.backupThreads());
        }
        report(figures, "writers_directory", inDirectory);
        report(figures, "writers", inBucket);
        figures.put("off_threads", Collections.max(threadsWhenOff).doubleValue());
    }

    private static void report(Figures figures, String name,
            List<ClusterComparison.Pair<LoadReport>> rounds) {
        figures.put(name + "_mb_per_s", "off", rounds, each -> each.mbPerS(VALUE_BYTES));
        figures.put(name + "_cpu_s_per_gb", "off", rounds, each -> each.steadyCpuSPerGb(VALUE_BYTES));
    }

    private static LoadReport withDirectory(Path directory) throws Exception {
        Path root = Files.createDirectories(directory.resolve("store")).toAbsolutePath();
        try (ObjectStore store = ObjectStores.open(new RemoteStorageUrl.Directory(root),
                new S3Connection(Optional.empty(), Optional.empty(), false), OsDisk.INSTANCE,
                SystemClock.INSTANCE, SystemRandomness.INSTANCE)) {
            return withPoints(directory, store, "backup.url=" + root.toUri() + "\n");
        } finally {
            DirectoryTree.delete(root);
        }
    }

    private static LoadReport withBucket(Path directory) throws Exception {
        try (SeaweedBucket bucket = new SeaweedBucket(directory.resolve("weed"), "127.0.0.1");
                ObjectStore store = bucket.open("writers")) {
            return withPoints(directory, store, bucket.backupSettings("writers"));
        } finally {
            DirectoryTree.delete(directory.resolve("weed"));
        }
    }

    private static LoadReport withPoints(Path directory, ObjectStore store, String settings)
            throws Exception {
        LoadReport load = write(directory, settings + "backup.interval.ms=" + INTERVAL_S * 1_000).load();
        List<ObjectStore.StoredObject> points = new ArrayList<>();
        store.list("points/", points::add);
        if (points.size() < 2)
            throw new IllegalStateException("No restore point was completed during the measurement");
        return load;
    }

    /** The first point follows the topic's creation, so the second one begins early in the measured interval. */
    private static Turn write(Path directory, String settings) throws Exception {
        try (TidemarkCluster cluster = SeaweedBucket.cluster(directory.resolve("nodes"), Clusters.launcher(),
                3, LoadTopic.NODE_SETTINGS + settings)) {
            cluster.startAll();
            try (LoadTopic topic = LoadTopic.create(cluster, PARTITIONS, Map.of())) {
                ProduceLoad load = ProduceLoad.batches(VALUE_BYTES, BATCH_BYTES, PRODUCERS)
                        .upToSeconds(INTERVAL_S);
                topic.produce(load);
                return new Turn(topic.produce(load), backupThreads(cluster.process(1).pid()));
            }
        } finally {
            DirectoryTree.delete(directory.resolve("nodes"));
        }
    }

    private static long backupThreads(long pid) throws IOException {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
            return threads.filter(BackedUpWritersPart::isOfBackup).count();
        }
    }

    private static boolean isOfBackup(Path thread) {
        try {
            return Files.readString(thread.resolve("comm")).startsWith("backup-");
        } catch (IOException ended) {
            return false;
        }
    }
}
