package io.tidemark.testing.faults.rack;

import io.tidemark.testing.faults.machine.ClusterLayout.Rack;
import io.tidemark.testing.faults.machine.ReportedCluster;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** What must hold for every partition of a cluster in racks. Each rule returns a sentence if it is broken. */
final class RackRules {
    private RackRules() {}

    /** Each partition has a replica in each rack. */
    static Optional<String> spread(ReportedCluster cluster, List<Rack> racks) {
        return cluster.breach("lack a replica in some rack", partition -> racks.stream()
                .noneMatch(rack -> Collections.disjoint(rack.nodes(), partition.replicas())));
    }
}
