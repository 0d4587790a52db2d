package io.tidemark.common.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.health.ObservedQuorum.Led;
import io.tidemark.common.status.SlowDisk;
import io.tidemark.common.status.SlowDisksPart;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class LatencyFindingsTest {
    private final ClusterFixture cluster = new ClusterFixture();

    private SlowDisk.Builder report(int by, int about) {
        return cluster.part(by, SlowDisksPart.newBuilder()).addSlowDisksBuilder().setNodeId(about)
                .setDirectory("/data")
                .setOperation(SlowDisk.Operation.FSYNC).setDurationMs(4_000);
    }

    private int mayFail() {
        return ClusterDiagnosis.of(cluster.build()).controllersThatMayFail((Led) cluster.build().quorum());
    }

    @Test
    void aControllerWhoseFsyncHangsIsNoReserve() {
        report(1, 3).setMetadataLog(true);
        assertThat(mayFail()).isOne();
        assertThat(cluster.findings()).extracting(HealthFinding::severity).containsExactly(Severity.NOTICE);

        report(2, 3).setMetadataLog(true).setStalled(true);
        assertThat(mayFail()).isZero();
        assertThat(cluster.findings()).extracting(HealthFinding::problem).containsExactly(
                "The disk of controller 3 with /data does not respond: one fsync has been pending for 4 s.");

        report(2, 2).setMetadataLog(true).setStalled(true);
        assertThat(cluster.findings()).extracting(HealthFinding::severity).containsOnly(Severity.OUTAGE);
    }

    @Test
    void theStalledDiskOfASilentBrokerIsNamedFirst() {
        report(1, 3).setStalled(true);

        assertThat(cluster.dead(3, 3_000).findings()).extracting(HealthFinding::code)
                .containsExactly("diskStalled", "brokerDown");
    }

    @Test
    void aTopicIsNotHealthyWhileTheDiskOfAReplicaIsStalled() {
        report(1, 2).setStalled(true);
        cluster.topic("orders", 1, 1, 1, 2, 3);

        assertThat(ClusterDiagnosis.of(cluster.build()).partitionFindings()).extracting(HealthFinding::code)
                .containsExactly("diskStalled");
        assertThat(ClusterDiagnosis.of(cluster.build().with(List.of())).partitionFindings()).isEmpty();
    }

    @Test
    void aLeaderThatWaitsForItsDiskIsAnOutageAlthoughItIsNotFenced() {
        report(1, 3).setStalled(true);
        cluster.topic("orders", 1, 3, 1, 2, 3).silent(3);

        assertThat(ClusterDiagnosis.of(cluster.build()).outages()).extracting(HealthFinding::text)
                .singleElement()
                .asString().contains("orders-0", "waits for its disk", "Check the volumes of broker 3")
                .doesNotContain("two seconds");
        assertThat(cluster.findings()).extracting(HealthFinding::severity).contains(Severity.OUTAGE);
    }

    @Test
    void theStalledDiskOfABrokerThatAnswersExplainsWhyItsReplicasAreOutOfSync() {
        report(3, 3).setStalled(true);
        cluster.topic("orders", 2, 1, 1, 2);

        assertThat(cluster.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.code()).isEqualTo("diskStalled");
            assertThat(finding.cause()).contains("This leaves 2 partitions (orders-0 and orders-1)");
            assertThat(finding.partitions().count()).isEqualTo(2);
        });
        assertThat(ClusterDiagnosis.of(cluster.build()).partitionFindings().getFirst().text())
                .contains("the disk of broker 3 with /data does not respond").doesNotContain("network");
    }

    @Test
    void aStalledDiskThatLeavesTooFewReplicasInSyncIsAnOutage() {
        report(2, 2).setStalled(true);
        report(3, 3).setStalled(true);

        assertThat(cluster.topic("orders", 1, 1, 1).findings()).hasSize(2).allSatisfy(finding -> {
            assertThat(finding.code()).isEqualTo("diskStalled");
            assertThat(finding.severity()).isEqualTo(Severity.OUTAGE);
        });
    }

    @Test
    void aStalledDiskDoesNotExplainAReplicaOnAnotherDisk() {
        report(3, 3).setStalled(true);
        cluster.topic("orders", 1, 1, 1, 2).directory(3,
                new ObservedDirectory("/other", 100, 60, null, Set.of(new TopicPartition("orders", 0))));

        assertThat(cluster.findings()).extracting(HealthFinding::code)
                .containsExactly("diskStalled", "atMinIsr");
    }

    @Test
    void aFencedBrokerWithAStalledDiskIsSaidToWaitForIt() {
        BrokerState fenced = new BrokerState(3, BrokerCondition.DOWN, 4_000L, "it closed the connection",
                BrokerState.SilenceCause.STALLED_DISK);

        assertThat(fenced.problem()).isEqualTo("Broker 3 does not answer while it waits for its disk.");
    }

    @Test
    void theNetworkIsNotBlamedForABrokerThatWaitsForItsDisk() {
        report(1, 3).setStalled(true);

        assertThat(cluster.topic("orders", 1, 1, 1, 2).silent(3).findings()).extracting(HealthFinding::text)
                .hasSizeGreaterThan(1)
                .allSatisfy(text -> assertThat(text).contains("disk").doesNotContain("network", "answers"));
    }
}
