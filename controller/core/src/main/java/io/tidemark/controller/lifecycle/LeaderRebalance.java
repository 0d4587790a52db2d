package io.tidemark.controller.lifecycle;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.controller.decision.Sweep;
import io.tidemark.controller.decision.partition.PreferredLeaderSweep;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Creates the periodic sweeps that return leadership to the preferred replicas, on brokers that have been steady for a while.
 * Owned by the controller's shard.
 */
final class LeaderRebalance implements Supplier<@Nullable Sweep> {
    /** How long a broker that has returned must work first, unless the interval is shorter. */
    static final long STEADY_MS = 10_000;

    private record Checked(long metadataOffset, Set<Integer> steady) {}

    private final Supplier<ClusterImage> image;
    private final BrokerReturns returns;
    private final StalledBrokers stalls;
    private final long steadyMs;
    private @Nullable Checked last;

    LeaderRebalance(Supplier<ClusterImage> image, BrokerReturns returns, StalledBrokers stalls,
            long intervalMs) {
        this.image = image;
        this.returns = returns;
        this.stalls = stalls;
        steadyMs = Math.min(STEADY_MS, intervalMs);
    }

    /** Returns null if nothing has changed, so that a cluster at rest does not walk its partitions. */
    @Override
    public @Nullable Sweep get() {
        Checked now = new Checked(image.get().endOffset(),
                image.get().brokers().all().stream().map(BrokerImage::id)
                        .filter(id -> returns.hasWorkedFor(id, steadyMs) && !stalls.isStalled(id))
                        .collect(Collectors.toSet()));
        if (now.equals(last))
            return null;
        last = now;
        return new PreferredLeaderSweep(now.steady()::contains);
    }
}
