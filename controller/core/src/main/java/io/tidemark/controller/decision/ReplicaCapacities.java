package io.tidemark.controller.decision;

/** How many replicas fit into each broker's memory budget of partitions, as the brokers have reported it. */
@FunctionalInterface
public interface ReplicaCapacities {
    /** The capacity of a broker that has reported none. */
    int UNLIMITED = Integer.MAX_VALUE;

    /** Limits no broker. */
    ReplicaCapacities NONE = _ -> UNLIMITED;

    /** Returns how many replicas a broker can have, including those that it has. */
    int of(int brokerId);
}
