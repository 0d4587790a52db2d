package io.tidemark.testing.bench.durable;

import io.tidemark.testing.bench.ClusterComparison.Pair;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.load.LoadReport;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.load.ProduceLoad;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Measures the load of {@code scripts/bench tail} on both builds: the rates with few and many producers, and then the
 * latency while both get the same shares of the release's rate with the fewest.
 *
 * @param configs of this build's topic, beside its retention
 */
public record BusyPartitionsPart(String name, Map<String, String> configs,
        List<Integer> percents) implements Part {
    private static final int PARTITIONS = Integer.getInteger("partitions", TwoBuilds.NODES);
    private static final int VALUE_BYTES = 1_024;
    /** Each has five requests in flight to every leader. Syncs take time, so they need more in flight for the same rate. */
    private static final List<Integer> PRODUCERS = List.of(4, 16, 64);
    private static final ProduceLoad LOAD = loadOf(PRODUCERS.getFirst());

    private static ProduceLoad loadOf(int producers) {
        return ProduceLoad.batches(VALUE_BYTES, ProduceLoad.DEFAULT_BATCH_BYTES, producers);
    }

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        Map<String, String> own = new HashMap<>(TwoBuilds.SHORT_RETENTION);
        own.putAll(configs);
        try (TwoBuilds builds = new TwoBuilds(directory)) {
            Pair<LoadTopic> topics = builds.start(PARTITIONS, own, TwoBuilds.SHORT_RETENTION);
            for (int producers : PRODUCERS)
                builds.measure(topics, 1,
                        each -> each.produce(loadOf(producers).upToSeconds(TwoBuilds.WARM_UP_S)));
            double requestsPerS = Figures.median(measureRates(builds, topics, figures).getFirst(),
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

    /** Returns the rounds of each number of producers. The best rate of a build is the highest of their medians. */
    private List<List<Pair<LoadReport>>> measureRates(TwoBuilds builds, Pair<LoadTopic> topics,
            Figures figures)
            throws Exception {
        List<List<Pair<LoadReport>>> all = new ArrayList<>();
        for (int producers : PRODUCERS) {
            List<Pair<LoadReport>> rounds = builds.measure(topics, TwoBuilds.ROUNDS,
                    each -> each.produce(loadOf(producers).upToSeconds(TwoBuilds.TURN_S / 2.0)));
            String key = name + "_" + producers + "_producers";
            figures.put(key + "_mb_per_s", TwoBuilds.RELEASE, rounds, each -> each.mbPerS(VALUE_BYTES));
            figures.put(key + "_cpu_s_per_gb", TwoBuilds.RELEASE, rounds,
                    each -> each.cpuSPerGb(VALUE_BYTES));
            all.add(rounds);
        }
        figures.put(name + "_mb_per_s", TwoBuilds.RELEASE,
                List.of(new Pair<>(bestRate(all, Pair::subject), bestRate(all, Pair::baseline))),
                each -> each);
        return all;
    }

    private static double bestRate(List<List<Pair<LoadReport>>> all,
            Function<Pair<LoadReport>, LoadReport> build) {
        return all.stream()
                .mapToDouble(rounds -> Figures.median(rounds, each -> build.apply(each).mbPerS(VALUE_BYTES)))
                .max().orElseThrow();
    }
}
