package io.tidemark.testing.faults.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.faults.machine.ReportedCluster.PartitionView;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReportedClusterTest {
    private static final List<Integer> LOST = List.of(4, 7);
    private static final Set<Integer> THREE = Set.of(4, 5, 6);

    private static ReportedCluster with(int leader, Set<Integer> replicas, Set<Integer> isr) {
        return new ReportedCluster(Set.of(), Map.of("good-0", new PartitionView("good", 0, 5, THREE, THREE),
                "other-3", new PartitionView("other", 3, leader, replicas, isr)));
    }

    @Test
    void aPartitionIsWritableWithALeaderAndTwoReplicasInSyncOnTheOtherNodes() {
        assertThat(with(5, THREE, Set.of(5, 6)).writableWithout(LOST)).isEmpty();
        assertThat(with(4, THREE, THREE).writableWithout(LOST)).isPresent();
        assertThat(with(-1, THREE, Set.of(5, 6)).writableWithout(LOST)).isPresent();
        assertThat(with(5, THREE, Set.of(4, 5)).writableWithout(LOST)).isPresent();
    }

    @Test
    void aPartitionWithTwoReplicasNeedNotSurviveTheLossOfOne() {
        assertThat(with(5, Set.of(4, 5), Set.of(5)).writableWithout(LOST)).isEmpty();
    }
}
