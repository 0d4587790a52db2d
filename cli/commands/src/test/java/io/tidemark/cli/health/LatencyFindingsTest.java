package io.tidemark.cli.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.health.ObservedQuorum.Led;
import io.tidemark.common.status.SlowDisk;
import org.junit.jupiter.api.Test;

class LatencyFindingsTest {
    private final ClusterFixture cluster = new ClusterFixture();

    private SlowDisk.Builder report(int by, int about) {
        return cluster.status(by).addSlowDisksBuilder().setNodeId(about).setDirectory("/data")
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
    void theNetworkIsNotBlamedForABrokerThatWaitsForItsDisk() {
        report(1, 3).setStalled(true);

        assertThat(cluster.topic("orders", 1, 1, 1, 2).silent(3).findings()).extracting(HealthFinding::text)
                .hasSizeGreaterThan(1)
                .allSatisfy(text -> assertThat(text).contains("disk").doesNotContain("network", "answers"));
    }
}
