package io.tidemark.broker.replica;

import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.placement.ShardBalancePolicy;
import io.tidemark.broker.placement.ShardBalancePolicy.PlannedMigration;
import io.tidemark.broker.placement.ShardBalancePolicy.ReplicaShare;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.partition.Partition;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Migrates replicas away from busy shards, one at a time. A shard's replicas are measured only while it is
 * busy, so it must be busy in two checks in a row. Owned by the shard that applies the metadata.
 */
public final class ShardBalancer {
    static final long PERIOD_MS = 2_000;

    private final Shard shard;
    private final Clock clock;
    private final ReplicaHost host;
    private final IntToDoubleFunction utilization;
    private final int thresholdPercent;
    private final ShardBalancePolicy policy = new ShardBalancePolicy();
    private List<Integer> busyBefore = List.of();

    /**
     * @param utilization returns the part of a core that a shard uses, by its index
     * @param thresholdPercent the utilization above which a shard is busy
     */
    public ShardBalancer(Shard shard, Clock clock, ReplicaHost host, IntToDoubleFunction utilization,
            int thresholdPercent) {
        this.shard = shard;
        this.clock = clock;
        this.host = host;
        this.utilization = utilization;
        this.thresholdPercent = thresholdPercent;
    }

    /** Starts the checks; they end with the shards. On any thread. */
    public void begin() {
        if (host.shards().size() > 1 && thresholdPercent < 100)
            shard.schedule(PERIOD_MS, this::check);
    }

    private void check() {
        double[] loads = IntStream.range(0, host.shards().size()).mapToDouble(utilization).toArray();
        List<Integer> busy = IntStream.range(0, loads.length)
                .filter(each -> loads[each] * 100 > thresholdPercent).boxed().toList();
        FanOut.<Integer, List<ReplicaShare>>run(busy,
                (index, found) -> host.shards().get(index).shard()
                        .dispatch(() -> found.accept(measure(index)), () -> found.accept(List.of())),
                shares -> shard.execute(() -> decide(loads, busy, shares)));
    }

    /** Returns the replicas that have had a notable part of a shard's work since the last call. Runs on that shard. */
    private List<ReplicaShare> measure(int index) {
        List<Partition> partitions = host.shards().get(index).partitions();
        long[] work = partitions.stream().mapToLong(Partition::takeWork).toArray();
        double total = (double) Arrays.stream(work).sum();
        return IntStream.range(0, work.length)
                .filter(i -> work[i] > total * ShardBalancePolicy.MIN_RELIEF
                        && partitions.get(i).departure().isPossible())
                .mapToObj(i -> new ReplicaShare(partitions.get(i).id(), index, work[i] / total)).toList();
    }

    private void decide(double[] loads, List<Integer> busy, List<List<ReplicaShare>> shares) {
        List<ReplicaShare> recent = shares.stream().flatMap(List::stream)
                .filter(each -> busyBefore.contains(each.shard())).toList();
        Optional<PlannedMigration> plan = policy.choose(loads, recent, clock.monotonicMs());
        plan.ifPresent(each -> host.migrations().begin(each.partition(), each.target()));
        // Connections take a moment to follow a replica, so the next loads are no basis for a decision.
        busyBefore = plan.isPresent() ? List.of() : busy;
        shard.schedule(PERIOD_MS, this::check);
    }
}
