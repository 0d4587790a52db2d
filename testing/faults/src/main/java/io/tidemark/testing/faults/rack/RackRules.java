package io.tidemark.testing.faults.rack;

import io.tidemark.testing.faults.machine.ClusterLayout.Rack;
import io.tidemark.testing.faults.machine.ReportedCluster;
import io.tidemark.testing.faults.machine.ReportedCluster.PartitionView;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What must hold for every partition of a cluster in racks. Each rule returns a sentence if it is broken. */
final class RackRules {
    /** The run's {@code min.insync.replicas}. */
    private static final int MIN_IN_SYNC = 2;

    private RackRules() {}

    /** Each partition has a replica in each rack. */
    static Optional<String> spread(ReportedCluster cluster, List<Rack> racks) {
        return breach(cluster, "lack a replica in some rack", partition -> racks.stream()
                .noneMatch(rack -> Collections.disjoint(rack.nodes(), partition.replicas())));
    }

    /** Each partition has its leader, and enough replicas in sync for acks=all, outside a rack. */
    static Optional<String> writableWithout(ReportedCluster cluster, Rack lost) {
        return breach(cluster, "cannot take writes with acks=all",
                partition -> partition.leader() >= 0 && !lost.nodes().contains(partition.leader())
                        && lost.outside(partition.isr()).size() >= MIN_IN_SYNC);
    }

    private static Optional<String> breach(ReportedCluster cluster, String what,
            Predicate<PartitionView> holds) {
        List<PartitionView> broken = cluster.partitions().values().stream().filter(holds.negate()).toList();
        return broken.stream().findFirst().map(
                first -> "%d of %d partitions %s, such as %s-%d with the leader %d, the replicas %s and %s in sync"
                        .formatted(broken.size(), cluster.partitions().size(), what, first.topic(),
                                first.partition(), first.leader(), first.replicas(), first.isr()));
    }
}
