package io.tidemark.common.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RackDiagnosisTest {
    private final ClusterFixture cluster = new ClusterFixture();

    private RackDiagnosis racks() {
        return ClusterDiagnosis.of(cluster.build()).racks().orElseThrow();
    }

    @Test
    void clusterWithoutRacksHasNoVerdict() {
        assertThat(ClusterDiagnosis.of(cluster.build()).racks()).isEmpty();
    }

    @Test
    void threeRacksSurviveTheLossOfOne() {
        cluster.racks("a", "b", "c").topic("orders", 2, 1, 1, 2, 3);
        assertThat(racks().summary()).isEqualTo("3, the cluster survives the loss of any one");
        assertThat(racks().survivesAnyLoss()).isTrue();
        assertThat(cluster.findings()).isEmpty();
    }

    @Test
    void replicasOutOfSyncChangeTheVerdictButAreNotMisplaced() {
        cluster.racks("a", "b", "c").topic("orders", 2, 1, 1, 2);
        assertThat(racks().summary())
                .endsWith("the loss of a (stops 2 partitions) or b (stops 2 partitions)");
        assertThat(racks().survivesAnyLoss()).isFalse();
        assertThat(racks().findings()).isEmpty();
    }

    @Test
    void replicasThatShareARackWithoutNeedCallForABalance() {
        cluster.racks("a", "a", "b")
                .partition(new ObservedPartition("orders", 0, 1, List.of(1, 2), List.of(1, 2)), 1)
                .partition(new ObservedPartition("orders", 1, 1, List.of(1, 3), List.of(1, 3)), 1);
        assertThat(ClusterDiagnosis.of(cluster.build()).partitionFindings()).singleElement()
                .extracting(HealthFinding::text).asString().contains("in orders-0.", "Run 'tidemark balance");
    }

    @Test
    void twoRacksAreTooFewForThreeReplicasAndThreeVoters() {
        cluster.racks("a", "a", "b").topic("orders", 2, 1, 1, 2, 3);
        assertThat(racks().summary()).endsWith("the loss of a (stops 2 partitions and the controllers)");
        assertThat(cluster.findings()).extracting(HealthFinding::code).containsExactly("tooFewRacks",
                "rackQuorum");
    }

    @Test
    void verdictNamesTheControllersThatItCannotLocate() {
        cluster.racks("a", "b", "c")
                .quorum(new ObservedQuorum.Led(41, List.of(ClusterFixture.voter(41, 0)), List.of()));
        assertThat(racks().summary())
                .isEqualTo("3, each partition survives the loss of any one; location unknown: controller 41");
    }
}
