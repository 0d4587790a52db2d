package io.tidemark.broker.placement;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;

/** Chooses the replica whose migration relieves a busy shard most. Owned by the shard that applies the metadata. */
public final class ShardBalancePolicy {
    /** A replica that was chosen is not chosen again for this long, whether or not it has migrated. */
    static final long MIN_STAY_MS = 30_000;

    /** The target uses at most this part of the CPU time that the source uses. */
    private static final double MAX_TARGET_RATIO = 0.6;

    /** A migration lowers the load of the busier of the two shards at least by this part. */
    public static final double MIN_RELIEF = 0.02;

    /**
     * A replica that could migrate.
     *
     * @param share its part of the work of its shard, from 0 to 1
     */
    public record ReplicaShare(TopicIdPartition partition, int shard, double share) {}

    public record PlannedMigration(TopicIdPartition partition, int target) {}

    /** Bounded by the number of choices within {@link #MIN_STAY_MS}. */
    private final Map<TopicIdPartition, Long> chosenMs = new HashMap<>();

    /** Chooses by the part of a core that each shard uses. */
    public Optional<PlannedMigration> choose(double[] utilization, List<ReplicaShare> replicas, long nowMs) {
        chosenMs.values().removeIf(ms -> nowMs - ms >= MIN_STAY_MS);
        int target = IntStream.range(0, utilization.length).boxed()
                .min(Comparator.comparingDouble(shard -> utilization[shard])).orElseThrow();
        ToDoubleFunction<ReplicaShare> relief = each -> relief(each.share(), utilization[each.shard()],
                utilization[target]);
        Optional<ReplicaShare> best = replicas.stream()
                .filter(each -> !chosenMs.containsKey(each.partition()) && relief.applyAsDouble(each) > 0)
                .max(Comparator.comparingDouble(relief));
        best.ifPresent(each -> chosenMs.put(each.partition(), nowMs));
        return best.map(each -> new PlannedMigration(each.partition(), target));
    }

    /** Returns by which part of a core the higher of two loads falls, or 0 if that is not worth a migration. */
    private static double relief(double share, double source, double target) {
        double load = share * source;
        double relief = source - Math.max(source - load, target + load);
        return target <= source * MAX_TARGET_RATIO && relief >= source * MIN_RELIEF ? relief : 0;
    }
}
