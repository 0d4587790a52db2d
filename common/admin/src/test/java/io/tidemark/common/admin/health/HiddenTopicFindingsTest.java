package io.tidemark.common.admin.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.tidemark.common.status.BalancePart;
import io.tidemark.common.status.BrokerPlacement;
import io.tidemark.common.status.CallPart;
import io.tidemark.common.status.HiddenReplicas;
import io.tidemark.common.status.HiddenTopicCounts;
import io.tidemark.common.status.NodeCall;
import org.junit.jupiter.api.Test;

/** Diagnoses a cluster whose topics the client may not describe. */
class HiddenTopicFindingsTest {
    private final ClusterFixture cluster = new ClusterFixture();
    private final HiddenTopicCounts.Builder hidden = HiddenTopicCounts.newBuilder().setTopics(2)
            .setPartitions(9)
            .addBrokers(HiddenReplicas.newBuilder().setBrokerId(3).setReplicas(9).setLeaders(4));

    private ClusterDiagnosis diagnose() {
        cluster.part(1, CallPart.newBuilder()).mergeFrom(NodeCall.response(hidden.build()));
        cluster.part(1, BalancePart.newBuilder()).clearPlacements()
                .addPlacements(BrokerPlacement.newBuilder().setBrokerId(3).setReplicas(9));
        return ClusterDiagnosis.of(cluster.build());
    }

    @Test
    void theTotalsOfAHealthyClusterIncludeThem() {
        ClusterDiagnosis diagnosis = diagnose();
        assertThat(diagnosis.partitionSummary())
                .isEqualTo("9, all in sync; 9 in topics that you may not describe");
        assertThat(diagnosis.findings()).extracting(HealthFinding::code, HealthFinding::severity)
                .containsExactly(tuple("hiddenTopics", Severity.NOTICE));
        assertThat(HealthyFacts.broker(3, cluster.build())).contains("leads 4 partitions", "its 9 replicas");
    }

    @Test
    void theirOutageIsReportedAndNobodyIsToldToUnregisterTheirBroker() {
        cluster.refusing(3).unavailable(3, true, 60_000).dead(3, 60_000);
        hidden.setLeaderless(2).setUnderReplicated(7);
        ClusterDiagnosis diagnosis = diagnose();
        assertThat(diagnosis.partitionSummary()).startsWith("9, 2 without leader, 7 under-replicated; 9 in");
        assertThat(diagnosis.findings().getFirst().severity()).isEqualTo(Severity.OUTAGE);
        assertThat(diagnosis.findingsAbout(3)).singleElement()
                .matches(each -> each.code().equals("brokerStopped")).extracting(HealthFinding::text)
                .asString()
                .contains("It holds 9 replicas of topics that you may not describe")
                .doesNotContain("unregister");
    }

    @Test
    void theyAreNotCalledInSyncWhileTheMetadataLacksAFailure() {
        cluster.refusing(3);
        assertThat(diagnose().partitionSummary()).startsWith("9, some on brokers that do not serve");
    }

    @Test
    void noRackIsCalledDispensable() {
        cluster.racks("a", "b", "c");
        RackDiagnosis racks = diagnose().racks().orElseThrow();
        assertThat(racks.survivesAnyLoss()).isFalse();
        assertThat(racks.summary()).contains("each partition that you may describe survives");
    }
}
