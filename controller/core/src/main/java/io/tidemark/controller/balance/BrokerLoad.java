package io.tidemark.controller.balance;

import io.tidemark.controller.call.LoadReport;
import io.tidemark.controller.call.ReplicaLoads;
import org.jspecify.annotations.Nullable;

/**
 * What a broker has reported.
 *
 * @param report the newest report, without partitions
 * @param nanos when it arrived
 * @param replicas the newest partitions; null before the first ones
 * @param replicasNanos when they arrived
 */
record BrokerLoad(LoadReport report, long nanos, @Nullable ReplicaLoads replicas, long replicasNanos) {
    /** Returns the load after another report, which may have no partitions. */
    static BrokerLoad after(@Nullable BrokerLoad before, LoadReport report, long nowNanos) {
        LoadReport rest = report.toBuilder().clearReplicas().build();
        if (report.hasReplicas())
            return new BrokerLoad(rest, nowNanos, report.getReplicas(), nowNanos);
        return before == null ? new BrokerLoad(rest, nowNanos, null, nowNanos)
                : new BrokerLoad(rest, nowNanos, before.replicas, before.replicasNanos);
    }

    /** Whether the broker has reported its partitions since a time. */
    boolean hasReplicasSince(long sinceNanos) {
        return replicas != null && replicasNanos - sinceNanos >= 0;
    }
}
