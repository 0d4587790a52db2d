package io.tidemark.testing.faults.rack;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.faults.machine.ClusterLayout;
import io.tidemark.testing.faults.machine.ClusterLayout.Rack;
import io.tidemark.testing.faults.machine.ReportedCluster;
import io.tidemark.testing.faults.machine.ReportedCluster.PartitionView;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that the rules notice one bad partition beside a good one. Rack a has the brokers 4, 7 and 10. */
class RackRulesTest {
    private static final List<Rack> RACKS = ClusterLayout.RACKS.racks();
    private static final Set<Integer> SPREAD = Set.of(4, 5, 6);

    private static ReportedCluster with(int leader, Set<Integer> replicas, Set<Integer> isr) {
        return new ReportedCluster(Set.of(), Map.of("good-0", new PartitionView("good", 0, 5, SPREAD, SPREAD),
                "__consumer_offsets-3", new PartitionView("__consumer_offsets", 3, leader, replicas, isr)));
    }

    @Test
    void eachPartitionNeedsAReplicaInEachRack() {
        assertThat(RackRules.spread(with(5, Set.of(10, 5, 9), Set.of(5)), RACKS)).isEmpty();
        assertThat(RackRules.spread(with(5, Set.of(4, 5), Set.of(5)), RACKS)).isPresent();
        assertThat(RackRules.spread(with(5, Set.of(4, 5, 7), Set.of(5)), RACKS).orElseThrow())
                .startsWith("1 of 2 partitions lack a replica in some rack, such as __consumer_offsets-3");
    }
}
