package io.tidemark.testing.bench.groups;

import io.tidemark.testing.bench.ClusterComparison;
import io.tidemark.testing.bench.ClusterComparison.Pair;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Measures the commits per second of four consumers, each the only member of its group, with offsets of 1 partition and
 * of 100: one at a time ({@code commitSync}, with the latency of each), and with up to 50 in flight ({@code
 * commitAsync}).
 */
public final class CommitsPart implements Part {
    private static final int CONSUMERS = 4;
    private static final int PARTITIONS = 100;
    private static final int RUN_S = Integer.getInteger("seconds", 5);
    private static final String TOPIC = "commits";

    private int runs;

    private record Run(double perS, double p50Ms, double p99Ms) {}

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (ClusterComparison clusterComparison = GroupClusters.start(directory)) {
            clusterComparison.warmUp(cluster -> {
                CreatedTopics.create(cluster.bootstrapServers(), List.of(TOPIC), PARTITIONS, 3);
                return List.of(run(cluster, 1, Committer::sync), run(cluster, PARTITIONS, Committer::async));
            });
            for (int partitions : List.of(1, PARTITIONS)) {
                String name = "commit_sync_" + partitions;
                List<Pair<Run>> sync = clusterComparison
                        .measure(cluster -> run(cluster, partitions, Committer::sync));
                figures.put(name + "_per_s", sync, Run::perS);
                figures.put(name + "_p50_ms", sync, Run::p50Ms);
                figures.put(name + "_p99_ms", sync, Run::p99Ms);
                figures.put("commit_async_" + partitions + "_per_s",
                        clusterComparison.measure(cluster -> run(cluster, partitions, Committer::async)),
                        Run::perS);
            }
        }
    }

    /**
     * Commits until {@code end}. Returns the duration of each commit in nanoseconds; asynchronous commits are only
     * counted.
     */
    private interface CommitMode {
        long[] commit(Committer committer, long end) throws Exception;
    }

    private Run run(ServerCluster cluster, int partitions, CommitMode mode) throws Exception {
        List<Committer> committers = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(CONSUMERS)) {
            for (int i = 0; i < CONSUMERS; i++)
                committers.add(Committer.start(cluster.bootstrapServers(), TOPIC, "committer-" + runs++,
                        PARTITIONS, partitions));
            long end = System.nanoTime() + RUN_S * 1_000_000_000L;
            List<Callable<long[]>> all = new ArrayList<>();
            committers.forEach(each -> all.add(() -> mode.commit(each, end)));
            List<long[]> nanos = new ArrayList<>();
            for (Future<long[]> each : threads.invokeAll(all))
                nanos.add(each.get());
            long[] times = nanos.stream().flatMapToLong(Arrays::stream).toArray();
            return new Run((double) times.length / RUN_S, Figures.percentileMs(times, 50),
                    Figures.percentileMs(times, 99));
        } finally {
            committers.forEach(Committer::close);
        }
    }
}
