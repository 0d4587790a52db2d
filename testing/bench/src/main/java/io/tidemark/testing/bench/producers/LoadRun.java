package io.tidemark.testing.bench.producers;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.ProcessCost;
import io.tidemark.testing.bench.Stopwatch;
import io.tidemark.testing.bench.host.NodeHeap;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.RawKafkaClient;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs a load on a new node with default settings, kills the node, and verifies its state after the restart.
 */
final class LoadRun {
    private static final int NODE = 1;
    private static final int TIMEOUT_MS = 120_000;
    private static final int AFTER_HISTOGRAM_MS = 2_000;
    private static final double MIB = 1 << 20;

    private final String name;
    private final TidemarkCluster cluster;
    private final Figures figures;
    private long fencingsByHistogram;

    /** @param name the prefix of the figures */
    private LoadRun(String name, TidemarkCluster cluster, Figures figures) {
        this.name = name;
        this.cluster = cluster;
        this.figures = figures;
    }

    /** @param heap a size for {@code -Xmx}; empty for the node's own choice */
    static void measure(String name, StateLoad load, String heap, Path directory, Figures figures)
            throws Exception {
        Path home = directory.resolve(name);
        String settings = load.settings();
        try (TidemarkCluster cluster = TidemarkCluster.create(home, _ -> home.resolve("data"),
                Clusters.launcher(), 1, _ -> settings,
                NodeHeap.limitedTo(heap))) {
            cluster.startAll();
            LoadRun run = new LoadRun(name, cluster, figures);
            run.fill(load);
            run.restart(load);
        }
    }

    private void fill(StateLoad load) throws Exception {
        load.prepare(cluster.bootstrapServers());
        Bystander bystander = new Bystander(cluster.bootstrapServers());
        long emptyBytes = liveHeapBytes();
        StateLoad.Added added;
        try (bystander; RawKafkaClient node = connect()) {
            double cpuBeforeS = cost().cpuS();
            Stopwatch watch = new Stopwatch();
            added = load.add(node);
            put("load_s", watch.stop().wallS());
            put("load_cpu_s", cost().cpuS() - cpuBeforeS);
            Stopwatch listing = new Stopwatch();
            put("listed", load.list(node));
            put("list_s", listing.stop().wallS());
            run(load.operationsWhenFull());
        }
        put("accepted", added.accepted());
        put("refused", added.refused());
        put("rss_mb", cost().rssMb());
        put("bystander_max_ms", bystander.longestRoundMs());
        put("bystander_errors", bystander.errors());
        long stateBytes = liveHeapBytes() - emptyBytes;
        put("heap_mb", stateBytes / MIB);
        put("bytes_per_entry", (double) stateBytes / added.accepted());
    }

    private void restart(StateLoad load) throws Exception {
        cluster.process(NODE).kill();
        Stopwatch watch = new Stopwatch();
        cluster.start(NODE);
        try (RawKafkaClient node = connect()) {
            load.verify(node);
        }
        put("restart_s", watch.stop().wallS());
        put("restart_cpu_s", cost().cpuS());
        put("restart_heap_mb", liveHeapBytes() / MIB);
        try (RawKafkaClient node = connect()) {
            run(load.operationsAfterRestart(node));
        }
        put("fencings", fencings() - fencingsByHistogram);
        put("fencings_by_histogram", fencingsByHistogram);
    }

    private long fencings() throws IOException {
        return cluster.process(NODE).output().lines().filter(line -> line.contains("The broker was fenced"))
                .count();
    }

    private void run(List<StateLoad.Operation> operations) throws Exception {
        for (StateLoad.Operation each : operations) {
            double cpuBeforeS = cost().cpuS();
            Stopwatch watch = new Stopwatch();
            each.action().run();
            put(each.name() + "_s", watch.stop().wallS());
            put(each.name() + "_cpu_s", cost().cpuS() - cpuBeforeS);
        }
    }

    private RawKafkaClient connect() throws IOException {
        return new RawKafkaClient(cluster.clientAddress(NODE), TIMEOUT_MS);
    }

    private ProcessCost cost() throws IOException {
        return ProcessCost.of(cluster.process(NODE).pid());
    }

    /** Returns the size of the node's objects. The histogram stops a large node for long enough to get it fenced. */
    private long liveHeapBytes() throws IOException, InterruptedException {
        long before = fencings();
        long bytes = NodeHeap.liveBytes(cluster.process(NODE).pid());
        Pause.ms(AFTER_HISTOGRAM_MS);
        fencingsByHistogram += fencings() - before;
        return bytes;
    }

    private void put(String figure, long count) {
        put(figure, (double) count);
    }

    private void put(String figure, double value) {
        figures.put(name + "_" + figure, value);
    }
}
