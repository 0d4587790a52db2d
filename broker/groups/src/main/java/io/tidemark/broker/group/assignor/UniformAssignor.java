package io.tidemark.broker.group.assignor;

import io.tidemark.broker.group.state.PartitionSet;
import java.util.Map;

/**
 * Gives each member the same number of partitions, as far as the subscriptions permit it. Of the partitions that a
 * member has, no more move than necessary for that. Those that move go to a member in the rack of a replica, if that
 * costs no balance.
 */
public final class UniformAssignor implements Assignor {
    @Override
    public String name() {
        return "uniform";
    }

    @Override
    public Map<String, PartitionSet> assign(Subscriptions subscriptions) {
        UniformDistribution distribution = new UniformDistribution(subscriptions);
        distribution.keep();
        distribution.distribute();
        distribution.level();
        return distribution.result();
    }
}
