package io.tidemark.testing.bench.against;

import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.counts.CountedPath;
import io.tidemark.testing.bench.counts.RequestCounts;
import io.tidemark.testing.bench.counts.SystemCalls;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three nodes of one of the two builds. */
record BuildCluster(ServerCluster nodes, List<Integer> metricsPorts) implements AutoCloseable {
    private static final int LOG_DIRECTORIES = Integer.getInteger("directories", 1);
    private static final int NODES = 3;

    /** @param settings further lines for the nodes' properties, separated by semicolons */
    static BuildCluster create(Path home, Path distribution, String settings) throws IOException {
        IntFunction<Path> data = node -> home.resolve("data-" + node);
        List<Integer> ports = FreePorts.take(NODES);
        return new BuildCluster(
                TidemarkCluster.create(home, data, distribution.resolve(EarlierBuilds.LAUNCHER),
                        NODES, node -> LoadTopic.NODE_SETTINGS + TidemarkCluster.FEW_PARTITIONS + """
                                log.dirs=%s
                                metrics.listener=127.0.0.1:%d
                                %s
                                """.formatted(logDirectories(data.apply(node)), ports.get(node - 1),
                                settings.replace(';', '\n'))),
                ports);
    }

    private static String logDirectories(Path first) {
        return IntStream.range(0, LOG_DIRECTORIES)
                .mapToObj(each -> each == 0 ? first.toString() : first + "." + each)
                .collect(Collectors.joining(","));
    }

    /** Adds the counts of each path that this machine and this build can provide. */
    void putCounts(Figures figures, String suffix) throws Exception {
        RequestCounts counts = new RequestCounts(nodes, metricsPorts, Map.of());
        for (CountedPath path : CountedPath.values()) {
            RequestCounts.Work work = counts.work(path);
            figures.put(path.key() + "_allocated_bytes" + suffix, work.allocatedBytes());
            figures.put(path.key() + "_wakeups" + suffix, work.wakeUps());
            if (!Double.isNaN(work.handOvers()))
                figures.put(path.key() + "_handovers" + suffix, work.handOvers());
            if (SystemCalls.canBeCounted())
                figures.put(path.key() + "_system_calls" + suffix,
                        counts.systemCalls(path).values().stream().mapToDouble(each -> each).sum());
        }
    }

    @Override
    public void close() {
        nodes.close();
    }
}
