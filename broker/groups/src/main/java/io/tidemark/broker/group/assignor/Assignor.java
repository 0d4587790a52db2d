package io.tidemark.broker.group.assignor;

import io.tidemark.broker.group.state.PartitionSet;
import java.util.Map;

/** A way to distribute partitions. */
public interface Assignor {
    /** The name by which members and operators choose it. */
    String name();

    /** Returns the partitions of each member. Each partition of a topic with subscribers has exactly one member. */
    Map<String, PartitionSet> assign(Subscriptions subscriptions);
}
