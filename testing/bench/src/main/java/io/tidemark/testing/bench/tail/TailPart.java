package io.tidemark.testing.bench.tail;

import io.tidemark.testing.bench.ClusterComparison.Pair;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.load.BareCluster;
import io.tidemark.testing.bench.load.LoadReport;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.load.ProduceLoad;
import io.tidemark.testing.bench.load.ResponseTimes;
import io.tidemark.testing.bench.log.FullPageCache;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the best rate of three nodes, and then measures the latency of writes at shares of it. Segments are small and
 * retention is short, so that each run has many rolls, flushes and deletions.
 */
public final class TailPart implements Part {
    private static final int SECONDS = Integer.getInteger("seconds", 300);
    private static final int WARM_UP_S = Integer.getInteger("warm.seconds", 60);
    private static final int BEST_RATE_S = Integer.getInteger("best.seconds", 30);
    private static final List<Integer> PERCENTS = Stream
            .of(System.getProperty("percents", "30,60").split(","))
            .map(Integer::valueOf).toList();
    private static final int NODES = 3;
    private static final int VALUE_BYTES = 1_024;
    private static final int SLOWEST_SHOWN = 10;
    private static final ProduceLoad LOAD = ProduceLoad.batches(VALUE_BYTES, ProduceLoad.DEFAULT_BATCH_BYTES,
            4);
    private static final String SETTINGS = LoadTopic.NODE_SETTINGS + "log.retention.check.interval.ms=2000\n";
    private static final Map<String, String> CONFIGS = Map.of("segment.bytes", Integer.toString(256 << 20),
            "retention.bytes", Integer.toString(256 << 20));

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (FullPageCache pageCache = new FullPageCache(directory);
                ServerCluster cluster = ChosenServers.create(directory.resolve("nodes"), NODES, SETTINGS)) {
            pageCache.fill();
            cluster.startAll();
            try (LoadTopic topic = LoadTopic.create(cluster, NODES, CONFIGS)) {
                topic.produce(LOAD.upToSeconds(WARM_UP_S));
                LoadReport best = topic.produce(LOAD.upToSeconds(BEST_RATE_S));
                figures.put("tail_best_mb_per_s", best.mbPerS(VALUE_BYTES));
                for (int percent : PERCENTS) {
                    ProduceLoad load = LOAD.atRequestsPerS(best.requests() / best.seconds() * percent / 100);
                    ResponseTimes floor = BareCluster.time(load.upToSeconds(SECONDS), NODES);
                    // Single requests take other branches than a saturating load, so the compilers start again.
                    topic.time(load.upToSeconds(WARM_UP_S));
                    put(figures, "tail_" + percent, new Pair<>(topic.time(load.upToSeconds(SECONDS)), floor));
                }
            }
        }
    }

    private static void put(Figures figures, String name, Pair<ResponseTimes> times) {
        figures.put(name + "_p50_ms", "floor", List.of(times), each -> each.percentileMs(50));
        figures.put(name + "_p99_ms", "floor", List.of(times), each -> each.percentileMs(99));
        figures.put(name + "_p999_ms", "floor", List.of(times), each -> each.percentileMs(99.9));
        figures.put(name + "_max_ms", "floor", List.of(times), each -> each.percentileMs(100));
        for (ResponseTimes.Slowest each : times.subject().slowest(SLOWEST_SHOWN))
            System.err.printf("bench %s: %.1f ms for a request that was due at %s%n", name, each.ms(),
                    each.dueAt());
    }
}
