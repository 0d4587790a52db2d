package io.tidemark.common.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.health.ObservedQuorum.Lost;
import io.tidemark.common.status.OutOfSyncReplica;
import io.tidemark.common.status.ResourcesPart;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class PartitionFindingsTest {
    private static String explain(ClusterFixture fixture) {
        List<HealthFinding> findings = ClusterDiagnosis.of(fixture.build()).partitionFindings();
        assertThat(findings).hasSize(1);
        return findings.getFirst().text();
    }

    private static ObservedPartition orders3(int leader, List<Integer> isr) {
        return new ObservedPartition("orders", 3, leader, List.of(1, 2), isr);
    }

    @Test
    void aPartitionBelowItsMinimumNamesTheDeadBroker() {
        assertThat(
                explain(new ClusterFixture().partition(orders3(1, List.of(1)), 2).dead(2, 41_000).outOfSync(1,
                        "orders", 3,
                        OutOfSyncReplica.newBuilder().setBrokerId(2).setSinceMs(40_000).build())))
                .isEqualTo(
                        "orders-3 takes no acks=all writes: 1 of 2 required replicas is in sync. Replica 2 fell out "
                                + "of sync 40 s ago: broker 2 does not answer: it accepts no connections. Start broker 2 again; "
                                + "the end of the log says why it stopped. The replicas catch up by themselves.");
    }

    @Test
    void aReplicaThatCopiesSaysHowFarItIs() {
        assertThat(explain(new ClusterFixture().partition(orders3(1, List.of(1)), 1).outOfSync(1, "orders", 3,
                OutOfSyncReplica.newBuilder().setBrokerId(2).setLagRecords(12_000).setLastFetchMs(20)
                        .build())))
                .contains("broker 2 answers, but its replica is still 12,000 records behind and copies them.",
                        "throttle");
    }

    @Test
    void aReplicaThatDoesNotFetchPointsToTheNetwork() {
        assertThat(explain(new ClusterFixture().partition(orders3(1, List.of(1)), 1).outOfSync(1, "orders", 3,
                OutOfSyncReplica.newBuilder().setBrokerId(2).setLagRecords(5).setLastFetchMs(60_000)
                        .build())))
                .contains("has fetched nothing from the leader for 60 s.", "Check the network");
    }

    @Test
    void aReplicaOnAFullDiskNeedsRoomAndNoNetworkCheck() {
        ClusterFixture fixture = new ClusterFixture().partition(orders3(1, List.of(1)), 1)
                .outOfSync(1, "orders", 3,
                        OutOfSyncReplica.newBuilder().setBrokerId(2).setLagRecords(5).setLastFetchMs(60_000)
                                .build())
                .directory(2, new ObservedDirectory("/disk-2", 1_000, 1, null,
                        Set.of(new TopicPartition("orders", 3))));
        fixture.part(2, ResourcesPart.newBuilder()).addDisksBuilder().setDirectory("/disk-2").setFull(true);
        assertThat(explain(fixture))
                .contains("the disk of broker 2 with /disk-2 is full.", "Lower retention.ms",
                        "when there is room")
                .doesNotContain("network");
    }

    @Test
    void aReplicaThatHasAllRecordsNeedsNoNetworkCheck() {
        assertThat(explain(new ClusterFixture().partition(orders3(1, List.of(1)), 1).outOfSync(1, "orders", 3,
                OutOfSyncReplica.newBuilder().setBrokerId(2).setLagRecords(0).setLastFetchMs(60_000)
                        .build())))
                .contains("has all records again, and is about to join.").doesNotContain("network");
    }

    @Test
    void aReplicaInAFailedDirectoryNamesIt() {
        assertThat(explain(new ClusterFixture().partition(orders3(1, List.of(1)), 1).directory(2,
                new ObservedDirectory("/disk-2", -1, -1, "it failed", Set.of()))))
                .contains("the log directory /disk-2 of broker 2 has failed.",
                        "remove the directory from its log.dirs");
    }

    @Test
    void whereTheLastReplicaInSyncIsLostTheElectionAndItsCostAreNamed() {
        assertThat(explain(new ClusterFixture().partition(orders3(ObservedPartition.NO_LEADER, List.of(2)), 1)
                .dead(2, 40_000)))
                .contains("orders-3 has no leader",
                        "Broker 2 has all acknowledged records, and broker 2 does not "
                                + "answer",
                        "'tidemark elect unclean --topic orders --partition 3 --yes' lets replica 1 lead, and "
                                + "acknowledged records that it lacks are gone.");
    }

    @Test
    void aReplicaWithoutALeaderIsNotSaidToCatchUp() {
        assertThat(explain(new ClusterFixture().partition(orders3(ObservedPartition.NO_LEADER, List.of(2)), 1)
                .dead(2, 40_000)))
                .contains("Replica 1 is not known to have all acknowledged records.")
                .doesNotContain("behind the leader", "by itself", "to the leader");
    }

    @Test
    void anElectionThatIsDueNeedsNoCommand() {
        assertThat(
                explain(new ClusterFixture().partition(orders3(ObservedPartition.NO_LEADER, List.of(2)), 1)))
                .contains("becomes the leader as soon as the controllers elect it").doesNotContain("unclean");
    }

    @Test
    void withoutAMajorityTheControllersComeFirst() {
        List<HealthFinding> findings = ClusterDiagnosis.of(new ClusterFixture()
                .partition(orders3(2, List.of(1, 2)), 2).refusing(2).quorum(new Lost(9_000L, List.of()))
                .build())
                .partitionFindings();
        assertThat(findings).extracting(HealthFinding::code).containsExactly("noMajority", "leaderDown");
        assertThat(findings.getLast().remedy()).startsWith("Start the missing controllers first");
    }

    @Test
    void partitionsAlikeShareAFinding() {
        List<HealthFinding> findings = ClusterDiagnosis.of(new ClusterFixture().topic("orders", 8, 1, 1, 3)
                .topic("bills", 2, 1, 1).dead(2, 1_000).build()).partitionFindings();
        assertThat(findings).extracting(each -> each.partitions().count()).containsExactly(2, 8);
        assertThat(findings).extracting(HealthFinding::severity).containsExactly(Severity.OUTAGE,
                Severity.DEGRADED);
    }
}
