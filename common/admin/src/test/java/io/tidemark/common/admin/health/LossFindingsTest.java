package io.tidemark.common.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.status.LossesPart;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.ReplicaLoss.Cause;
import io.tidemark.common.status.ReplicaLoss.State;
import java.util.List;
import org.junit.jupiter.api.Test;

class LossFindingsTest {
    private final ClusterFixture cluster = new ClusterFixture().topic("orders", 1_000, 1, 1, 2, 3);

    private void report(int node, int partition, State state, Cause cause, long start, long end) {
        cluster.part(node, LossesPart.newBuilder()).addLossesBuilder().setTopic("orders")
                .setPartition(partition).setState(state).setCause(cause).setStartOffset(start)
                .setEndOffset(end).setSinceMs(5_000);
    }

    private HealthFinding only(String code, boolean isWell) {
        List<HealthFinding> findings = cluster.findings();
        assertThat(findings).extracting(HealthFinding::code).containsExactly(code);
        assertThat(HealthFinding.isWell(findings)).isEqualTo(isWell);
        return findings.getFirst();
    }

    @Test
    void aLossIsOneFindingWithOffsetsCausesAndRemedyWhateverTheOtherReplicasReport() {
        report(1, 3, State.LOST, Cause.POWER_FAILURE, 10, 50);
        report(2, 3, State.LOST, Cause.ELECTION, 10, 90);
        report(3, 3, State.RESTORED, Cause.POWER_FAILURE, 5, 8);
        HealthFinding finding = only("recordsLost", false);
        assertThat(finding.brokers()).containsExactly(1, 2);
        assertThat(finding.partitions().examples()).containsExactly("orders-3");
        assertThat(finding.text()).contains("orders-3 at offsets 10 to 89", "power failure of broker 1",
                "broker 2 had to discard", "5 s ago",
                "'tidemark configs set --topic orders flush.messages=1'");
    }

    @Test
    void aLossThatNoCheckpointProvesIsCalledPossible() {
        report(1, 0, State.POSSIBLY_LOST, Cause.POWER_FAILURE, 10, 7);
        assertThat(only("recordsPossiblyLost", false).problem()).contains("may have",
                "orders-0 from offset 10 on");
    }

    @Test
    void aReplicaThatStillLacksRecordsIsNotCalledALoss() {
        report(1, 0, State.PENDING, Cause.FILES, 0, 7);
        assertThat(only("replicaLacksRecords", false).text()).contains("files were deleted");
    }

    @Test
    void aReplicaThatHasItsRecordsBackLeavesTheClusterHealthy() {
        report(2, 0, State.RESTORED, Cause.FILES, 0, 7);
        assertThat(only("replicaRestored", true).text()).contains("broker 2", "Check the disk");
    }

    @Test
    void aThousandPartitionsGiveOneShortFinding() {
        for (int i = 0; i < NodeStatusApi.MAX_PARTITIONS; i++)
            report(1, i, State.LOST, Cause.POWER_FAILURE, 0, 1 + i);
        assertThat(only("recordsLost", false).text())
                .contains("no fewer than 1,000 partitions (orders-999 at offsets 0 to 999, ")
                .hasSizeLessThan(800);
    }

    @Test
    void onlyThePartitionsThatWereAskedForAreNamed() {
        report(1, 1, State.LOST, Cause.FILES, 0, 1);
        ObservedCluster all = cluster.build();
        assertThat(ClusterDiagnosis.of(all.with(all.partitions().subList(1, 2))).partitionFindings())
                .hasSize(1);
        assertThat(ClusterDiagnosis.of(all.with(all.partitions().subList(0, 1))).partitionFindings())
                .isEmpty();
    }
}
