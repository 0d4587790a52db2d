package io.tidemark.testing.bench.speed;

import io.tidemark.testing.bench.ClusterComparison;
import io.tidemark.testing.bench.ClusterComparison.Pair;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.load.ProduceLoad;
import io.tidemark.testing.bench.speed.BulkWrites.RecordSize;
import io.tidemark.testing.bench.speed.ShardedCluster.Turn;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures what it costs that requests cross threads: three warm nodes with several shards each beside three with one,
 * under the load generator. A machine with fewer cores than shards cannot show how the throughput scales. So this also
 * reports what predicts it: wake-ups, hand-overs, and how evenly eight shards are loaded.
 */
public final class ShardsPart implements Part {
    private static final int SHARDS = Integer.getInteger("many.shards", 4);
    private static final String STEPS = System.getProperty("steps", "cost,balance");
    private static final int BALANCED_SHARDS = 8;
    private static final List<Integer> BALANCED_PARTITIONS = List.of(24, 100);

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (BulkWrites writes = new BulkWrites(directory)) {
            if (STEPS.contains("cost"))
                measureCost(directory, writes, figures);
            if (STEPS.contains("balance"))
                measureBalance(directory, writes, figures);
        }
    }

    private static void measureCost(Path directory, BulkWrites writes, Figures figures) throws Exception {
        try (ShardedCluster many = new ShardedCluster(directory.resolve("many"), SHARDS, writes);
                ShardedCluster one = new ShardedCluster(directory.resolve("one"), 1, writes)) {
            many.start();
            one.start();
            for (int round = 0; round < BulkWrites.WARM_UP_ROUNDS; round++) {
                for (RecordSize size : RecordSize.ALL)
                    compare(1, many, one, size);
            }
            for (RecordSize size : RecordSize.ALL)
                putCost(figures, size, compare(ClusterComparison.ROUNDS, many, one, size));
        }
    }

    private static List<Pair<Turn>> compare(int rounds, ShardedCluster many, ShardedCluster one,
            RecordSize size) throws Exception {
        ProduceLoad load = BulkWrites.load(size, BulkWrites.PRODUCERS);
        return ClusterComparison.inTurns(rounds, () -> many.write(BulkWrites.PARTITIONS, load),
                () -> one.write(BulkWrites.PARTITIONS, load));
    }

    private static void putCost(Figures figures, RecordSize size, List<Pair<Turn>> rounds) {
        String name = "shards_" + size.name();
        figures.put(name + "_cpu_s_per_gb", "one", rounds, turn -> turn.load().cpuSPerGb(size.bytes()));
        figures.put(name + "_without_jit_cpu_s_per_gb", "one", rounds,
                turn -> turn.load().steadyCpuSPerGb(size.bytes()));
        figures.put(name + "_mb_per_s", "one", rounds, turn -> turn.load().mbPerS(size.bytes()));
        putCrossings(figures, name, "", rounds.stream().map(Pair::subject).toList());
        putCrossings(figures, name, "_one", rounds.stream().map(Pair::baseline).toList());
    }

    /** There is a producer for each shard, since fewer connections could not load the shards evenly. */
    private static void measureBalance(Path directory, BulkWrites writes, Figures figures) throws Exception {
        ProduceLoad load = BulkWrites.load(RecordSize.LARGE, BALANCED_SHARDS);
        try (var cluster = new ShardedCluster(directory.resolve("balance"), BALANCED_SHARDS, writes)) {
            cluster.start();
            for (int round = 0; round < BulkWrites.WARM_UP_ROUNDS; round++)
                cluster.write(BALANCED_PARTITIONS.getFirst(), load);
            for (int partitions : BALANCED_PARTITIONS) {
                List<Turn> turns = new ArrayList<>();
                for (int round = 0; round < ClusterComparison.ROUNDS; round++)
                    turns.add(cluster.write(partitions, load));
                String name = "shards_" + partitions + "_partitions";
                figures.put(name + "_busiest_to_mean", Figures.median(turns, Turn::busiestToMean));
                putCrossings(figures, name, "", turns);
            }
        }
    }

    private static void putCrossings(Figures figures, String name, String suffix, List<Turn> turns) {
        figures.put(name + "_wakeups_per_request" + suffix, Figures.median(turns, Turn::wakeUpsPerRequest));
        double handOvers = Figures.median(turns, Turn::handOversPerRequest);
        if (!Double.isNaN(handOvers))
            figures.put(name + "_handovers_per_request" + suffix, handOvers);
    }
}
