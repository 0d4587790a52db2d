package io.tidemark.common.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.status.SlowDisksPart;
import io.tidemark.common.status.StallVerdict;
import io.tidemark.common.status.StallVerdict.Reason;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StallFindingsTest {
    private final ClusterFixture cluster = new ClusterFixture().topic("orders", 3, 1, 1, 2, 3);

    private StallVerdict.Builder relay(int by, Reason reason, long stalledMs) {
        return cluster.part(by, SlowDisksPart.newBuilder()).addStallVerdictsBuilder().setBrokerId(1)
                .setTopic("orders").addPartitions(0)
                .setReason(reason).setStalledMs(stalledMs).setUntilMs(8_300);
    }

    @ParameterizedTest
    @CsvSource({"TOLERATED, NOTICE, stays on broker 1, the session and the allowance",
        "DELAYED, DEGRADED, stays on broker 1, leader.failover.delay.ms is not over until the stall has lasted 8.3 s",
        "ONLY_IN_SYNC_REPLICA, DEGRADED, stays on broker 1, No other replica is in sync",
        "NO_WORKING_REPLICA, DEGRADED, stays on broker 1, has passed a probe",
        "OTHERS_SLOW, DEGRADED, stays on broker 1, slow too",
        "TOO_FEW_REPLICAS, DEGRADED, stays on broker 1, min.insync.replicas",
        "MOVING, NOTICE, is being moved from broker 1, doing better",
        "MOVED, NOTICE, was moved from broker 1, doing better"})
    void eachVerdictIsPutIntoWords(Reason reason, Severity severity, String problem, String cause) {
        relay(2, reason, 4_200);
        assertThat(cluster.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).isEqualTo(severity);
            assertThat(finding.problem()).contains("orders-0", problem, "its disk", "4.2 s");
            assertThat(finding.cause()).contains(cause);
            assertThat(finding.brokers()).containsExactly(1);
        });
    }

    @Test
    void theLatestOfTheRelayedVerdictsCounts() {
        relay(1, Reason.TOLERATED, 900);
        relay(2, Reason.MOVED, 1_400).setStuckShard(true);
        relay(3, Reason.MOVING, 1_400);
        assertThat(cluster.findings()).extracting(HealthFinding::problem).containsExactly(
                "The leadership of orders-0 was moved from broker 1 when one of its shards had been stuck for 1.4 s.");
    }

    @Test
    void partitionsThatMovedAtDifferentTimesAreReportedApart() {
        relay(2, Reason.MOVED, 1_700);
        relay(2, Reason.MOVED, 8_300).setPartitions(0, 1);
        assertThat(cluster.findings()).extracting(HealthFinding::problem).satisfiesExactlyInAnyOrder(
                first -> assertThat(first).contains("orders-0", "1.7 s"),
                second -> assertThat(second).contains("orders-1", "8.3 s"));
    }

    @Test
    void onlyThePartitionsThatWereAskedForAreExplained() {
        relay(2, Reason.DELAYED, 4_200).addPartitions(1);
        ObservedCluster all = cluster.build();
        assertThat(ClusterDiagnosis.of(all).partitionFindings()).extracting(each -> each.partitions().count())
                .containsExactly(2);
        assertThat(ClusterDiagnosis.of(all.with(all.partitions().subList(2, 3))).partitionFindings())
                .isEmpty();
    }

    @Test
    void aLeaderWithoutOtherReplicasIsExplainedWithoutAVerdict() {
        cluster.partition(new ObservedPartition("single", 0, 1, List.of(1), List.of(1)), 1);
        cluster.part(2, SlowDisksPart.newBuilder()).addSlowDisksBuilder().setNodeId(1).setDirectory("/data")
                .setStalled(true)
                .setDurationMs(4_000);
        assertThat(cluster.findings()).filteredOn(each -> each.code().equals("stalledLeaderStays"))
                .singleElement().extracting(HealthFinding::text).asString()
                .contains("single-0 stays", "No other replica is in sync");
    }
}
