package io.tidemark.controller.decision;

import java.util.Set;

/**
 * What brokers have reported to the active controller. It is not in the metadata, so a new active controller starts
 * without it.
 *
 * @param logEnds for elections among replicas that may all lack records
 * @param capacities limit the replicas that a request may add to each broker
 * @param stalled brokers that are doing so much worse than others that they would lose a new partition at once
 */
public record BrokerReports(ReportedLogEnds logEnds, ReplicaCapacities capacities, Set<Integer> stalled) {
    public static final BrokerReports NONE = of(ReportedLogEnds.NONE);

    public BrokerReports {
        stalled = Set.copyOf(stalled);
    }

    /** Returns reports of nothing but log ends. */
    public static BrokerReports of(ReportedLogEnds logEnds) {
        return new BrokerReports(logEnds, ReplicaCapacities.NONE, Set.of());
    }
}
