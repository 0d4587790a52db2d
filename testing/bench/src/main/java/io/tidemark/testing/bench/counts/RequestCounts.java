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

/** Counts what all shards of a running cluster do for each record of a {@link CountedPath}. */
public final class RequestCounts {
    /** Enough that a new connection and the shards' timers add only a few percent. */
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
     * @param handOvers without those of idle nodes; NaN if the nodes do not count them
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
            Work after = workSoFar();
            double idleHandOvers = (System.nanoTime() - beginNanos) * idleHandOversPerNano();
            return new Work((after.allocatedBytes - before.allocatedBytes) / RECORDS,
                    (after.wakeUps - before.wakeUps) / RECORDS,
                    (after.handOvers - before.handOvers - idleHandOvers) / RECORDS);
        }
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

    /** A node's timers hand tasks to its shards all the time, so a run that a busy machine slows down has more of them. */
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
            try (SystemCalls calls = SystemCalls.of(shards)) {
                path.run(topic, RECORDS);
                Map<String, Double> each = new TreeMap<>();
                calls.finish().forEach((name, count) -> each.put(name, (double) count / RECORDS));
                return each;
            }
        }
    }

    private ShardActivity activity(int node) throws Exception {
        return ShardActivity.of(pid(node), metricsPorts.get(node - 1));
    }

    private long pid(int node) {
        return cluster.process(node).pid();
    }
}
