package io.tidemark.testing.bench.durable;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.cloud.CloudPart;
import io.tidemark.testing.bench.load.LoadReport;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.load.ProduceLoad;
import io.tidemark.testing.bench.load.ResponseTimes;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.cluster.cloud.CloudProfile;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * Measures twelve busy partitions on volumes with 125 MB/s and 3,000 operations a second: the rate of each build, the
 * same beside a consumer that is 30 s behind, and the latency of single records while each sync takes 3 ms more. Needs root.
 */
public final class CappedVolumesPart implements Part {
    /** The nodes are near each other, and 119 MiB are 125 MB. */
    private static final CloudProfile PROFILE = new CloudProfile(119, 3_000, 0, 0,
            Integer.getInteger("memory.mib", 2_048));
    private static final boolean WITH_RELEASE = Boolean.parseBoolean(System.getProperty("compare", "true"));
    private static final int PARTITIONS = 12;
    private static final int VALUE_BYTES = 1_024;
    private static final int LAG_S = Integer.getInteger("lag.seconds", 30);
    private static final int SLOW_SYNC_MS = 3;
    /** With 320 KiB in flight for each partition, the time of a sync limits the rate. With four times that, the cap does. */
    private static final ProduceLoad FEW_PRODUCERS = ProduceLoad.batches(VALUE_BYTES,
            ProduceLoad.DEFAULT_BATCH_BYTES, 4);
    private static final ProduceLoad LOAD = ProduceLoad.batches(VALUE_BYTES, ProduceLoad.DEFAULT_BATCH_BYTES,
            Integer.getInteger("producers", 16));
    private static final ProduceLoad SINGLE_RECORDS = ProduceLoad.singleRecords(100, PARTITIONS)
            .atRequestsPerS(200);

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        measure(Clusters.launcher(), directory, figures, "");
        figures.put("capped_share_of_cap",
                figures.number("capped_mb_per_s") * 1e6 / (double) PROFILE.bytesPerS());
        if (!WITH_RELEASE)
            return;
        String suffix = "_" + TwoBuilds.RELEASE;
        measure(TwoBuilds.releaseLauncher(), directory, figures, suffix);
        figures.put("backlog_mb_per_s_ratio",
                figures.number("backlog_mb_per_s") / figures.number("backlog_mb_per_s" + suffix));
    }

    private static void measure(Path launcher, Path directory, Figures figures, String suffix)
            throws Exception {
        CloudPart.withMachines(directory, PROFILE, 1, (machines, home) -> {
            IntFunction<Path> data = node -> machines.images().directory(machines.index(node, 0))
                    .resolve("data");
            try (ServerCluster cluster = TidemarkCluster.create(home, data, launcher, TwoBuilds.NODES,
                    _ -> LoadTopic.NODE_SETTINGS, machines)) {
                cluster.startAll();
                try (LoadTopic topic = LoadTopic.create(cluster, PARTITIONS, Map.of())) {
                    machines.setFsyncMs(SLOW_SYNC_MS);
                    topic.time(SINGLE_RECORDS.upToSeconds(TwoBuilds.TURN_S / 2.0));
                    ResponseTimes times = topic.time(SINGLE_RECORDS.upToSeconds(TwoBuilds.TURN_S / 2.0));
                    figures.put("slow_sync_p50_ms" + suffix, times.percentileMs(50));
                    figures.put("slow_sync_p99_ms" + suffix, times.percentileMs(99));
                    machines.setFsyncMs(0);
                    measureRates(topic, figures, suffix);
                }
            }
        });
    }

    /** The first turn fills the page cache of a build that does not sync, and leaves the backlog. */
    private static void measureRates(LoadTopic topic, Figures figures, String suffix) throws Exception {
        topic.produce(LOAD.upToSeconds(TwoBuilds.WARM_UP_S));
        figures.put("capped_4_producers_mb_per_s" + suffix,
                topic.produce(FEW_PRODUCERS.upToSeconds(TwoBuilds.TURN_S)).mbPerS(VALUE_BYTES));
        long[] backlog = topic.endOffsets();
        figures.put("capped_mb_per_s" + suffix, topic.produce(LOAD.upToSeconds(LAG_S)).mbPerS(VALUE_BYTES));
        LoadReport beside = topic.produceBesideConsumer(LOAD.upToSeconds(TwoBuilds.TURN_S), backlog);
        figures.put("backlog_mb_per_s" + suffix, beside.mbPerS(VALUE_BYTES));
    }
}
