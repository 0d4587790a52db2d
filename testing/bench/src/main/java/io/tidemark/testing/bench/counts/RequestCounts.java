package io.tidemark.testing.bench.counts;

import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.load.ShardActivity;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Counts what all shards of a running cluster do for each record of a {@link CountedPath}. Their timers work without
 * records too, and a run that a busy machine slows down has more of that work. So an idle period of the same length is
 * counted as well, and subtracted.
 */
public final class RequestCounts {
    /** Enough that a new connection adds only a few percent. */
    private static final int RECORDS = 2_000;

    /** They share the followers' fetch sessions with the written partition, and must add no work. */
    private static final int IDLE_PARTITIONS = 120;

    /** Two of the periods over which a shard measures its utilization. */
    private static final int IDLE_MS = 2_000;

    /** Twice as many as a node's timers and the reading of its metrics cause. */
    private static final int MAX_IDLE_HAND_OVERS_PER_S = 60;

    private static final int MAX_IDLE_ATTEMPTS = 30;

    /**
     * The work of the shards for one record.
     *
     * @param handOvers NaN if the nodes do not count them
     */
    public record Work(double allocatedBytes, double wakeUps, double handOvers) {}

    private final ServerCluster cluster;
    private final List<Integer> metricsPorts;
    private final Map<String, String> configs;

    /** @param configs those of the written topic */
    public RequestCounts(ServerCluster cluster, List<Integer> metricsPorts, Map<String, String> configs) {
        this.configs = configs;
        this.cluster = cluster;
        this.metricsPorts = metricsPorts;
    }

    public Work work(CountedPath path) throws Exception {
        try (LoadTopic _ = LoadTopic.create(cluster, IDLE_PARTITIONS, Map.of());
                LoadTopic topic = path.createTopic(cluster, configs)) {
            path.run(topic, RECORDS);
            awaitIdle();
            Work before = workSoFar();
            long beginNanos = System.nanoTime();
            path.run(topic, RECORDS);
            long runMs = msSince(beginNanos);
            Work after = workSoFar();
            Pause.ms(runMs);
            Work idle = workSoFar();
            return new Work(perRecord(before.allocatedBytes, after.allocatedBytes, idle.allocatedBytes),
                    perRecord(before.wakeUps, after.wakeUps, idle.wakeUps),
                    perRecord(before.handOvers, after.handOvers, idle.handOvers));
        }
    }

    private static double perRecord(double beforeRun, double afterRun, double afterIdle) {
        return (afterRun - beforeRun - (afterIdle - afterRun)) / RECORDS;
    }

    private static long msSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    /**
     * On a slow machine, the logs of the idle partitions are still being created after the warm-up. And a shard that
     * the warm-up has kept busy takes no new connections until it has measured its utilization again.
     */
    private void awaitIdle() throws Exception {
        for (int attempt = 0; attempt < MAX_IDLE_ATTEMPTS; attempt++) {
            double perS = idleHandOversPerNano() * 1e9 / cluster.size();
            if (Double.isNaN(perS) || perS < MAX_IDLE_HAND_OVERS_PER_S)
                return;
        }
        throw new IllegalStateException("The nodes do not become idle");
    }

    private double idleHandOversPerNano() throws Exception {
        double before = handOversSoFar();
        long beginNanos = System.nanoTime();
        Pause.ms(IDLE_MS);
        return (handOversSoFar() - before) / (System.nanoTime() - beginNanos);
    }

    private double handOversSoFar() throws Exception {
        double sum = 0;
        for (int node : cluster.nodes())
            sum += activity(node).handOvers();
        return sum;
    }

    private Work workSoFar() throws Exception {
        Work sum = new Work(0, 0, 0);
        for (int node : cluster.nodes()) {
            ShardActivity activity = activity(node);
            sum = new Work(sum.allocatedBytes + ShardAllocations.bytes(pid(node)),
                    sum.wakeUps + activity.wakeUps(), sum.handOvers + activity.handOvers());
        }
        return sum;
    }

    /** Returns the system calls for one record by their names, if they {@link SystemCalls#canBeCounted}. */
    public Map<String, Double> systemCalls(CountedPath path) throws Exception {
        List<Path> shards = new ArrayList<>();
        for (int node : cluster.nodes())
            shards.addAll(ShardActivity.shardsOf(pid(node)));
        try (LoadTopic topic = path.createTopic(cluster, configs)) {
            path.run(topic, RECORDS / 10);
            Map<String, Double> each = new TreeMap<>();
            long runMs;
            try (SystemCalls calls = SystemCalls.of(shards)) {
                long beginNanos = System.nanoTime();
                path.run(topic, RECORDS);
                runMs = msSince(beginNanos);
                calls.finish().forEach((name, count) -> each.put(name, (double) count / RECORDS));
            }
            try (SystemCalls idle = SystemCalls.of(shards)) {
                Pause.ms(runMs);
                idle.finish()
                        .forEach((name, count) -> each.merge(name, (double) -count / RECORDS, Double::sum));
            }
            return each;
        }
    }

    private ShardActivity activity(int node) throws Exception {
        return ShardActivity.of(pid(node), metricsPorts.get(node - 1));
    }

    private long pid(int node) {
        return cluster.process(node).pid();
    }
}
