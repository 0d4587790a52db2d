package io.tidemark.common.admin.plan;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.balance.BalancePlan;
import io.tidemark.common.balance.BalancePlanner;
import io.tidemark.common.port.Clock;
import java.util.OptionalLong;
import java.util.Set;

/** Plans a balance of all topics and brokers without carrying it out. */
public final class BalancePreview {
    private BalancePreview() {}

    /** Blocks for the seconds in which it measures the load. */
    public static BalancePlan plan(ClusterClient client, Clock clock) throws CommandException {
        ObservedLayout observed = ObservedLayout.read(client);
        LoadSample sample = LoadSample.take(client, clock, _ -> OptionalLong.empty(), observed);
        return BalancePlanner.plan(BalanceInputs.of(observed, sample, Set.of(), Set.of()));
    }
}
