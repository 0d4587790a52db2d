package io.tidemark.testing.bench.against;

import io.tidemark.testing.bench.ClusterComparison;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.log.FullPageCache;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs three nodes of each of two builds, and measures the hot paths on them in turns. Both are started several times,
 * since two JVMs of the same build compile differently and then keep a difference of a few percent.
 */
public final class BuildComparison {
    private static final int STARTS = Integer.getInteger("starts", 2);
    private static final int ROUNDS = Integer.getInteger("rounds", 4);
    private static final int WARM_UP_ROUNDS = Integer.getInteger("warm.rounds", 3);
    private static final double TURN_S = Integer.getInteger("turn.ms", 1_000) / 1e3;
    private static final int LOG_DIRECTORIES = Integer.getInteger("directories", 1);
    private static final int NODES = 3;
    private static final String SETTINGS = LoadTopic.NODE_SETTINGS + TidemarkCluster.FEW_PARTITIONS;

    private final Path current;
    private final Path earlier;

    /** For each path and each start, the CPU time for a record or commit in each round. */
    private final Map<HotPath, List<List<ClusterComparison.Pair<Double>>>> costs = new EnumMap<>(
            HotPath.class);

    /** Takes the directories of two distributions. */
    public BuildComparison(Path current, Path earlier, List<HotPath> paths) {
        if (STARTS < 1 || ROUNDS < 1 || STARTS * ROUNDS < 2)
            throw new IllegalArgumentException(
                    "the noise needs at least two rounds; raise -Dstarts or -Drounds");
        this.current = current;
        this.earlier = earlier;
        paths.forEach(path -> costs.put(path, new ArrayList<>()));
    }

    /** Adds the figures of each path, and returns the paths that are slower in the current build. */
    public List<HotPath> measure(Path directory, Figures figures) throws Exception {
        if (hasClassCache(current) != hasClassCache(earlier))
            System.err.println("bench against: only one build has lib/node.aot, so they warm up differently;"
                    + " bin/make-class-cache creates it");
        try (FullPageCache pageCache = new FullPageCache(directory)) {
            for (int start = 0; start < STARTS; start++) {
                System.err.println("bench against: start " + (start + 1) + " of " + STARTS);
                Path home = directory.resolve("start-" + start);
                try (ClusterComparison clusters = ClusterComparison.start(
                        cluster(home.resolve("current"), current),
                        cluster(home.resolve("earlier"), earlier), start % 2 == 0)) {
                    measure(clusters, pageCache);
                }
            }
        }
        return costs.keySet().stream().filter(path -> report(path, figures) == CostRatio.Verdict.SLOWER)
                .toList();
    }

    private static boolean hasClassCache(Path distribution) {
        return Files.exists(distribution.resolve("lib/node.aot"));
    }

    private static ServerCluster cluster(Path home, Path distribution) throws IOException {
        IntFunction<Path> data = node -> home.resolve("data-" + node);
        return TidemarkCluster.create(home, data, distribution.resolve(EarlierBuilds.LAUNCHER), NODES,
                node -> SETTINGS + logDirectories(data.apply(node)));
    }

    private static String logDirectories(Path first) {
        return IntStream.range(0, LOG_DIRECTORIES)
                .mapToObj(each -> each == 0 ? first.toString() : first + "." + each)
                .collect(Collectors.joining(",", "log.dirs=", "\n"));
    }

    private void measure(ClusterComparison clusters, FullPageCache pageCache) throws Exception {
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
            for (HotPath path : costs.keySet())
                clusters.warmUp(cluster -> path.run(cluster, TURN_S));
        }
        for (var path : costs.entrySet()) {
            path.getValue().add(clusters.measure(ROUNDS, cluster -> {
                pageCache.fill();
                return path.getKey().run(cluster, TURN_S).steadyCpuUsEach();
            }));
        }
    }

    private CostRatio.Verdict report(HotPath path, Figures figures) {
        List<List<ClusterComparison.Pair<Double>>> starts = Objects.requireNonNull(costs.get(path));
        List<ClusterComparison.Pair<Double>> rounds = starts.stream().flatMap(List::stream).toList();
        CostRatio ratio = CostRatio.of(starts.stream()
                .map(start -> start.stream().mapToDouble(each -> each.subject() / each.baseline()).toArray())
                .toList());
        figures.put(path.key() + "_cpu_us", Figures.median(rounds, ClusterComparison.Pair::subject));
        figures.put(path.key() + "_cpu_us_earlier", Figures.median(rounds, ClusterComparison.Pair::baseline));
        figures.put(path.key() + "_ratio", ratio.ratio());
        figures.put(path.key() + "_noise", ratio.noise());
        figures.put(path.key() + "_verdict", ratio.verdict().name().toLowerCase(Locale.ROOT));
        if (ratio.verdict() == CostRatio.Verdict.INCONCLUSIVE)
            System.err.println(
                    "bench against: " + path.key() + " is too noisy for a verdict; stop other programs,"
                            + " or raise -Drounds and -Dwarm.rounds");
        return ratio.verdict();
    }
}
