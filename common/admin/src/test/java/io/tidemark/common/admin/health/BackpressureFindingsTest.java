package io.tidemark.common.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.status.HeldBackPartition;
import io.tidemark.common.status.SlowDisksPart;
import io.tidemark.common.status.WritersPart;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackpressureFindingsTest {
    private final ClusterFixture cluster = new ClusterFixture().topic("orders", 3, 1, 1, 2, 3);

    private HeldBackPartition.Builder hold(int partition) {
        return cluster.part(1, WritersPart.newBuilder()).addHeldBackPartitionsBuilder().setTopic("orders")
                .setPartition(partition)
                .setUnreplicatedBytes(1_000_000);
    }

    private HealthFinding onlyNotice() {
        List<HealthFinding> findings = cluster.findings();
        assertThat(findings).hasSize(1);
        assertThat(HealthFinding.isWell(findings)).isTrue();
        return findings.getFirst();
    }

    @Test
    void theHeavyWriterIsNamed() {
        hold(0).setHeaviestWriter("shop from 10.0.0.6");
        hold(1).setHeaviestWriter("loader from 10.0.0.7").setUnreplicatedBytes(8_000_000);

        assertThat(onlyNotice().code()).isEqualTo("writersHeldBack");
        assertThat(onlyNotice().text())
                .contains("orders-0 and orders-1", "loader from 10.0.0.7", "quotas set")
                .doesNotContain("shop");
    }

    @Test
    void acknowledgedRecordsThatOnlyTheLeaderHasAreARisk() {
        hold(0);
        hold(1).setIsOutrun(true);

        assertThat(HealthFinding.isWell(cluster.findings())).isFalse();
        assertThat(cluster.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.code()).isEqualTo("followersOutrun");
            assertThat(finding.text())
                    .contains("orders-1", "before you restart broker 1", "orders min.acks=all")
                    .doesNotContain("orders-0");
        });
    }

    @Test
    void writersAreNotBlamedIfAllFollowersAreDown() {
        hold(1).setIsOutrun(true);
        cluster.refusing(2);
        assertThat(cluster.findings()).extracting(HealthFinding::code).contains("followersOutrun");

        cluster.refusing(3);
        assertThat(cluster.findings()).extracting(HealthFinding::code).contains("brokerDown")
                .doesNotContain("followersOutrun", "writersHeldBack");
    }

    @Test
    void aWithheldWriterIsNotMentioned() {
        hold(0);

        assertThat(onlyNotice().cause())
                .isEqualTo("They send faster than the disks write or the followers copy.");
    }

    @Test
    void writersAreNotBlamedForAStalledDisk() {
        hold(0).setCause(HeldBackPartition.Cause.DISK);
        cluster.part(2, SlowDisksPart.newBuilder()).addSlowDisksBuilder().setNodeId(1).setDirectory("/data")
                .setStalled(true);
        assertThat(cluster.findings()).extracting(HealthFinding::code).containsExactly("diskStalled");
    }

    @Test
    void eachCauseIsNamedWithItsPartitions() {
        hold(0).setCause(HeldBackPartition.Cause.REPLICATION);
        hold(1).setCause(HeldBackPartition.Cause.DISK).setSlowFollower(3);
        hold(2).setCause(HeldBackPartition.Cause.CATCH_UP).setSlowFollower(4);
        assertThat(cluster.findings()).extracting(HealthFinding::text).satisfiesExactly(
                text -> assertThat(text).contains("of orders-0,", "wait for replication"),
                text -> assertThat(text).contains("of orders-1,", "wait for the disk"),
                text -> assertThat(text).contains("of orders-2.", "Broker 4 would not catch up"));
    }

    @Test
    void aFollowerIsNamedOnlyIfItIsBehindInMostPartitions() {
        hold(0).setSlowFollower(3);
        hold(1);
        assertThat(onlyNotice().code()).isEqualTo("writersHeldBack");

        hold(2).setSlowFollower(3);
        assertThat(onlyNotice().code()).isEqualTo("slowFollower");
        assertThat(onlyNotice().cause()).startsWith("Broker 3 copies more slowly");
        assertThat(onlyNotice().brokers()).containsExactly(1, 3);
    }

    @Test
    void aFollowerOutsideTheIsrIsNamedAsCatchingUp() {
        hold(0);
        hold(1).setSlowFollower(4);

        assertThat(onlyNotice().code()).isEqualTo("followerCatchingUp");
        assertThat(onlyNotice().cause()).startsWith("Broker 4 would not catch up");
    }

    @Test
    void onlyThePartitionsThatWereAskedForAreExplained() {
        hold(0);
        ObservedCluster all = cluster.build();

        assertThat(ClusterDiagnosis.of(all.with(all.partitions().subList(0, 1))).partitionFindings())
                .hasSize(1);
        assertThat(ClusterDiagnosis.of(all.with(all.partitions().subList(1, 2))).partitionFindings())
                .isEmpty();
    }
}
