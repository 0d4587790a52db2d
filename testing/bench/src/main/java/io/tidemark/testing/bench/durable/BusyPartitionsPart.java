package io.tidemark.testing.bench.durable;

import io.tidemark.testing.bench.ClusterComparison.Pair;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.load.LoadReport;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.load.ProduceLoad;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the load of {@code scripts/bench tail} on both builds: the best rate, and then the latency while both get the
 * same shares of the release's best rate.
 *
 * @param configs of this build's topic, beside its retention
 */
public record BusyPartitionsPart(String name, Map<String, String> configs,
        List<Integer> percents) implements Part {
    private static final int PARTITIONS = Integer.getInteger("partitions", TwoBuilds.NODES);
    private static final int VALUE_BYTES = 1_024;
    private static final ProduceLoad LOAD = ProduceLoad.batches(VALUE_BYTES, ProduceLoad.DEFAULT_BATCH_BYTES,
            4);

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        Map<String, String> own = new HashMap<>(TwoBuilds.SHORT_RETENTION);
        own.putAll(configs);
        try (TwoBuilds builds = new TwoBuilds(directory)) {
            Pair<LoadTopic> topics = builds.start(PARTITIONS, own, TwoBuilds.SHORT_RETENTION);
            builds.measure(topics, 1, each -> each.produce(LOAD.upToSeconds(TwoBuilds.WARM_UP_S)));
            List<Pair<LoadReport>> best = builds.measure(topics, TwoBuilds.ROUNDS,
                    each -> each.produce(LOAD.upToSeconds(TwoBuilds.TURN_S)));
            figures.put(name + "_mb_per_s", TwoBuilds.RELEASE, best, each -> each.mbPerS(VALUE_BYTES));
            figures.put(name + "_cpu_s_per_gb", TwoBuilds.RELEASE, best, each -> each.cpuSPerGb(VALUE_BYTES));
            double requestsPerS = Figures.median(best,
                    each -> each.baseline().requests() / each.baseline().seconds());
            for (int percent : percents) {
                ProduceLoad load = LOAD.atRequestsPerS(requestsPerS * percent / 100);
                // Single requests take other branches than a saturating load, so the compilers start again.
                builds.measure(topics, 1, each -> each.time(load.upToSeconds(TwoBuilds.WARM_UP_S)));
                TwoBuilds.putLatencies(figures, name + "_" + percent, builds.measure(topics, TwoBuilds.ROUNDS,
                        each -> each.time(load.upToSeconds(TwoBuilds.TURN_S))));
            }
        }
    }
}
