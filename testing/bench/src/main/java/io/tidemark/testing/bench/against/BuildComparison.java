package io.tidemark.testing.bench.against;

import io.tidemark.testing.bench.ClusterComparison;
import io.tidemark.testing.bench.ClusterComparison.Pair;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.load.LoadReport;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.log.FullPageCache;
import io.tidemark.testing.cluster.ServerCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs three nodes of each of two builds, and measures both in short alternating slices, so that whatever slows the
 * machine slows both. They are started several times, since two JVMs of the same build compile differently and then
 * keep a difference of a few percent.
 */
public final class BuildComparison {
    private static final int STARTS = Integer.getInteger("starts", 5);
    private static final int ROUNDS = Integer.getInteger("rounds", 4);
    private static final int WARM_UP_ROUNDS = Integer.getInteger("warm.rounds", 3);
    private static final int SLICES_PER_ROUND = 10;
    private static final double SLICE_S = Integer.getInteger("turn.ms", 1_000) / 1e3 / SLICES_PER_ROUND;
    private static final String COUNTS = "counts";

    private final Path current;
    private final Path earlier;
    private final List<String> keys;
    private final List<HotPath> paths;

    /** For each key and each start, the CPU time for a record or commit. */
    private final Map<String, List<Pair<Double>>> costs = new LinkedHashMap<>();

    /** Takes the directories of two distributions, and the keys of what to measure; without keys, all. */
    public BuildComparison(Path current, Path earlier, List<String> keys) {
        if (STARTS < 2 || ROUNDS < 1)
            throw new IllegalArgumentException("the noise needs at least -Dstarts=2 and -Drounds=1");
        this.current = current;
        this.earlier = earlier;
        this.keys = checked(keys);
        paths = Stream.of(HotPath.values()).filter(path -> this.keys.contains(path.key())).toList();
    }

    /** Returns these keys, or all if there is none; throws if one is unknown. */
    public static List<String> checked(List<String> keys) {
        List<String> known = Stream.concat(Stream.of(FirstMinutes.KEY, COUNTS),
                Stream.of(HotPath.values()).map(HotPath::key)).toList();
        for (String key : keys) {
            if (!known.contains(key))
                throw new IllegalArgumentException("there is no path '" + key + "'; there are " + known);
        }
        return keys.isEmpty() ? known : keys;
    }

    /** Adds the figures of each path, and returns the keys of those that are slower in the current build. */
    public List<String> measure(Path directory, Figures figures) throws Exception {
        if (hasClassCache(current) != hasClassCache(earlier))
            System.err.println("bench against: only one build has lib/node.aot, so they warm up differently;"
                    + " bin/make-class-cache creates it");
        try (FullPageCache pageCache = new FullPageCache(directory)) {
            for (int start = 0; start < STARTS; start++) {
                System.err.println("bench against: start " + (start + 1) + " of " + STARTS);
                Path home = directory.resolve("start-" + start);
                pageCache.fill();
                try (BuildCluster ofCurrent = cluster(home.resolve("current"), current, "settings");
                        BuildCluster ofEarlier = cluster(home.resolve("earlier"), earlier,
                                "settings.earlier")) {
                    (start % 2 == 0 ? ofCurrent : ofEarlier).nodes().startAll();
                    (start % 2 == 0 ? ofEarlier : ofCurrent).nodes().startAll();
                    measure(ofCurrent.nodes(), ofEarlier.nodes());
                    if (start == STARTS - 1 && keys.contains(COUNTS)) {
                        ofCurrent.putCounts(figures, "");
                        ofEarlier.putCounts(figures, "_earlier");
                    }
                }
            }
        }
        return costs.keySet().stream().filter(key -> report(key, figures) == CostRatio.Verdict.SLOWER)
                .toList();
    }

    private static boolean hasClassCache(Path distribution) {
        return Files.exists(distribution.resolve("lib/node.aot"));
    }

    private static BuildCluster cluster(Path home, Path distribution, String property) throws IOException {
        return BuildCluster.create(home, distribution, System.getProperty(property, ""));
    }

    private void measure(ServerCluster ofCurrent, ServerCluster ofEarlier) throws Exception {
        if (keys.contains(FirstMinutes.KEY)) {
            Pair<FirstMinutes.Cost> first = new FirstMinutes().measure(ofCurrent, ofEarlier);
            add(FirstMinutes.KEY, first.subject().cpuUs(), first.baseline().cpuUs());
            add(FirstMinutes.KEY + "_without_jit", first.subject().steadyCpuUs(),
                    first.baseline().steadyCpuUs());
        }
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
            for (HotPath path : paths)
                round(path, ofCurrent, ofEarlier);
        }
        for (HotPath path : paths) {
            List<Pair<LoadReport>> slices = new ArrayList<>();
            for (int round = 0; round < ROUNDS; round++)
                slices.addAll(round(path, ofCurrent, ofEarlier));
            add(path.key(), cpuUsEach(slices, Pair::subject), cpuUsEach(slices, Pair::baseline));
        }
    }

    private static List<Pair<LoadReport>> round(HotPath path, ServerCluster current, ServerCluster earlier)
            throws Exception {
        try (LoadTopic ofCurrent = LoadTopic.create(current, HotPath.PARTITIONS, Map.of());
                LoadTopic ofEarlier = LoadTopic.create(earlier, HotPath.PARTITIONS, Map.of())) {
            return ClusterComparison.inTurns(SLICES_PER_ROUND, () -> path.run(ofCurrent, SLICE_S),
                    () -> path.run(ofEarlier, SLICE_S));
        }
    }

    /** A mean, not a median: a collection that hits one slice in ten is a cost too. */
    private static double cpuUsEach(List<Pair<LoadReport>> slices,
            Function<Pair<LoadReport>, LoadReport> side) {
        return slices.stream().map(side).mapToDouble(LoadReport::steadyCpuS).sum() * 1e6
                / slices.stream().map(side).mapToLong(LoadReport::count).sum();
    }

    private void add(String key, double ofCurrent, double ofEarlier) {
        System.err.printf("bench against: %s %.4g us, earlier %.4g us, ratio %.3f%n", key, ofCurrent,
                ofEarlier,
                ofCurrent / ofEarlier);
        costs.computeIfAbsent(key, _ -> new ArrayList<>()).add(new Pair<>(ofCurrent, ofEarlier));
    }

    private CostRatio.Verdict report(String key, Figures figures) {
        List<Pair<Double>> starts = costs.getOrDefault(key, List.of());
        CostRatio ratio = CostRatio
                .of(starts.stream().mapToDouble(each -> each.subject() / each.baseline()).toArray());
        figures.put(key + "_cpu_us", Figures.median(starts, Pair::subject));
        figures.put(key + "_cpu_us_earlier", Figures.median(starts, Pair::baseline));
        figures.put(key + "_ratio", ratio.ratio());
        figures.put(key + "_low", ratio.low());
        figures.put(key + "_high", ratio.high());
        figures.put(key + "_noise", ratio.noise());
        figures.put(key + "_verdict", ratio.verdict().name().toLowerCase(Locale.ROOT));
        if (ratio.verdict() == CostRatio.Verdict.INCONCLUSIVE)
            System.err.println("bench against: " + key + " is too noisy for a verdict; stop other programs,"
                    + " or raise -Dstarts and -Dwarm.rounds");
        return ratio.verdict();
    }
}
