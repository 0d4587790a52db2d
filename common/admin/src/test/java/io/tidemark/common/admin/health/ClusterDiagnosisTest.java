package io.tidemark.common.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.health.ObservedCluster.ObservedFeature;
import io.tidemark.common.admin.health.ObservedQuorum.Led;
import io.tidemark.common.admin.health.ObservedQuorum.Lost;
import io.tidemark.common.status.DamagedReplica;
import io.tidemark.common.status.LogDirectoryDisk;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.status.OutOfSyncReplica;
import io.tidemark.common.status.RemoteStoragePart;
import io.tidemark.common.status.ResourcesPart;
import io.tidemark.common.status.ScrubPart;
import io.tidemark.common.status.TieredPartition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class ClusterDiagnosisTest {
    private static HealthFinding only(List<HealthFinding> findings) {
        assertThat(findings).hasSize(1);
        return findings.getFirst();
    }

    @Test
    void aClusterInGoodOrderHasNoFindings() {
        ObservedCluster cluster = new ClusterFixture().topic("orders", 6, 1, 1, 2, 3).build();
        assertThat(ClusterDiagnosis.of(cluster).findings()).isEmpty();
        assertThat(ClusterDiagnosis.of(cluster).partitionCounts()).isEmpty();
        assertThat(HealthyFacts.cluster(cluster)).isEqualTo(
                "The cluster is healthy: 3 brokers serve, 3 of 3 controllers are in contact, and all replicas of 6 partitions are in sync.");
    }

    @Test
    void aControllerWithoutAVoteIsANotice() {
        ClusterFixture cluster = new ClusterFixture()
                .quorum(new Led(1, List.of(ClusterFixture.voter(1, 0), ClusterFixture.voter(2, 0)),
                        List.of()));
        cluster.status(2).setHasControllerRole(true);
        assertThat(cluster.findings()).isEmpty();

        cluster.status(3).setHasControllerRole(true);
        HealthFinding finding = only(cluster.findings());
        assertThat(finding.severity()).isEqualTo(Severity.NOTICE);
        assertThat(finding.text()).startsWith("Controller 3 has no vote. Only voters 1 and 2 can")
                .contains("tidemark quorum add");
    }

    @Test
    void allThatADeadBrokerBreaksIsOneFinding() {
        HealthFinding finding = only(new ClusterFixture().topic("orders", 3_000, 1, 1, 3).dead(2, 40_000)
                .quorum(new Led(1, List.of(ClusterFixture.voter(1, 0), ClusterFixture.voter(2, 40_000),
                        ClusterFixture.voter(3, 0)), List.of()))
                .findings());
        assertThat(finding.code()).isEqualTo("brokerDown");
        assertThat(finding.severity()).isEqualTo(Severity.DEGRADED);
        assertThat(finding.subject()).isEqualTo(Subject.broker(2));
        assertThat(finding.partitions().count()).isEqualTo(3_000);
        assertThat(finding.text()).isEqualTo(
                "Broker 2 has not answered for 40 s: it accepts no connections. This leaves 3,000 partitions "
                        + "(orders-0, orders-1, orders-2, orders-3, orders-4 and 2,995 more) at min.insync.replicas "
                        + "without reserve. It is a controller, too: 2 of 3 are left, and no other may fail. Start "
                        + "broker 2 again; the end of the log says why it stopped. The replicas catch up by themselves.");
    }

    @Test
    void aFrozenBrokerIsNotSaidToHaveStopped() {
        ClusterFixture cluster = new ClusterFixture().dead(2, 40_000).silent(2);
        assertThat(only(cluster.findings()).code()).isEqualTo("brokerDown");
        assertThat(only(cluster.findings()).remedy()).startsWith("Broker 2 may still be running")
                .doesNotContain("Start");

        assertThat(only(cluster.dead(3, 40_000).findings()).remedy())
                .contains("Start broker 3 again", "Broker 2 may still be running");
    }

    @Test
    void frozenControllersAreNotSaidToHaveStopped() {
        assertThat(new ClusterFixture().silent(2).silent(3).quorum(new Lost(40_000L, List.of(1, 2, 3)))
                .findings().getFirst().remedy()).startsWith("Nodes 2 and 3 may still be running")
                .doesNotContain("Start");
    }

    @Test
    void aDeadBrokerThatStopsWritesIsAnOutage() {
        HealthFinding finding = only(
                new ClusterFixture().topic("orders", 2, 1, 1).dead(2, 40_000).dead(3, 90_000)
                        .findings());
        assertThat(finding.severity()).isEqualTo(Severity.OUTAGE);
        assertThat(finding.brokers()).containsExactly(2, 3);
        assertThat(finding.sinceMs()).isEqualTo(90_000);
        assertThat(finding.text()).contains("(orders-0 and orders-1) below min.insync.replicas.",
                "Start brokers 2 and 3 again;");
    }

    @Test
    void aBrokerThatIsShutDownIsToldFromACrash() {
        assertThat(only(new ClusterFixture().unavailable(2, true, 5_000).findings()).text())
                .startsWith("Broker 2 has been shutting down for 5 s.");
        assertThat(only(new ClusterFixture().refusing(2).unavailable(2, true, 5_000).findings()))
                .matches(each -> each.code().equals("brokerStopped"))
                .matches(each -> each.text().contains("when the work there is done"));
    }

    @Test
    void aStoppedBrokerThatNoPartitionMissesMayBeUnregistered() {
        assertThat(only(new ClusterFixture().refusing(2).unavailable(2, true, 5_000).findings()).text())
                .contains("'tidemark brokers unregister 2'");
    }

    @Test
    void aBrokerThatStartsSaysWhatItWaitsFor() {
        ClusterFixture fixture = new ClusterFixture().unavailable(2, false, 5_000);
        fixture.status(2).setReady(false).addNotReadyBecause("The controllers have fenced it.");
        assertThat(only(fixture.findings()).text()).startsWith(
                "Broker 2 answers, but is not ready for clients. The controllers have fenced it. Wait");
    }

    @Test
    void aBrokerThatOnlyThisMachineMissesIsUnreachable() {
        HealthFinding finding = only(
                new ClusterFixture().topic("orders", 1, 1, 1, 2, 3).silent(2).findings());
        assertThat(finding.code()).isEqualTo("brokerUnreachable");
        assertThat(finding.text()).contains("the controllers have not fenced it", "advertised.listeners");
    }

    @Test
    void anUnreachableBrokerIsNotSaidToAnswerWhenItsReplicaFallsOutOfSync() {
        List<HealthFinding> findings = new ClusterFixture()
                .partition(new ObservedPartition("orders", 0, 1, List.of(1, 2, 3), List.of(1, 3)), 3)
                .silent(2)
                .findings();
        assertThat(findings).map(HealthFinding::text).isNotEmpty()
                .noneMatch(each -> each.contains("answers, but"));
    }

    @Test
    void aReplicaOnAnUnknownBrokerIsNamed() {
        HealthFinding finding = only(new ClusterFixture()
                .partition(new ObservedPartition("orders", 0, 1, List.of(1, 2, 7), List.of(1, 2)), 1)
                .findings());
        assertThat(finding.code()).isEqualTo("brokerUnregistered");
        assertThat(finding.text()).startsWith("There is no broker 7 in the cluster.");
    }

    @Test
    void withoutAMajorityThePictureIsOldAndTheMissingControllersAreNamed() {
        List<HealthFinding> findings = new ClusterFixture().topic("orders", 1, 2, 1, 2, 3)
                .topic("bills", 1, 1, 1, 2, 3).refusing(2).refusing(3)
                .quorum(new Lost(40_000L, List.of(1, 2, 3))).findings();
        assertThat(findings).extracting(HealthFinding::code).containsExactly("noMajority", "brokerDown");
        assertThat(findings.getFirst().text()).isEqualTo(
                "No majority of the controllers has answered for 40 s: no leader can be replaced and nothing can be "
                        + "changed, and what is shown here is the state of 40 s ago. Nodes 2 and 3 do not answer (the "
                        + "controllers are 1, 2 and 3). Start 1 of them again, preferably all. A controller with an empty "
                        + "disk cannot vote. If most controllers have lost their disks for good, 'tidemark quorum recover' "
                        + "makes a new quorum; see quorum-recovery.md.");
        assertThat(findings.getLast().text())
                .contains("1 with a leader that does not answer, 1 with acks=all writes that wait");
    }

    @Test
    void aSilentControllerWithoutABrokerIsAFindingOfItsOwn() {
        HealthFinding finding = only(new ClusterFixture()
                .quorum(new Led(11, List.of(ClusterFixture.voter(11, 0), ClusterFixture.voter(12, 60_000),
                        ClusterFixture.voter(13, 0)), List.of()))
                .findings());
        assertThat(finding.text())
                .isEqualTo("Controller 12 has not answered the active controller for 60 s. 2 of 3 "
                        + "controllers are in contact, and no other may fail. Start controller 12 again, or check its network.");
    }

    @Test
    void failedAndFullDisksAreNamed() {
        HealthFinding failed = only(new ClusterFixture()
                .directory(2, new ObservedDirectory("/data", -1, -1, "Disk error.", Set.of())).findings());
        assertThat(failed.text())
                .startsWith("The log directory /data of broker 2 has failed: Disk error. The");
        assertThat(only(new ClusterFixture().directory(2, disk(1_000, 40)).findings()).severity())
                .isEqualTo(Severity.DEGRADED);
        assertThat(only(new ClusterFixture().directory(2, disk(1_000, 100)).findings()).severity())
                .isEqualTo(Severity.NOTICE);
        assertThat(new ClusterFixture().directory(2, disk(1_000, 200)).findings()).isEmpty();
    }

    @Test
    void aDiskThatFillsUpIsNamedOnce() {
        ClusterFixture fixture = new ClusterFixture().directory(2, disk(1_000 << 20, 100 << 20));
        LogDirectoryDisk.Builder disk = fixture.part(2, ResourcesPart.newBuilder()).addDisksBuilder()
                .setDirectory("/data")
                .setTotalBytes(1_000 << 20).setFreeBytes(100 << 20).setReserveBytes(50 << 20)
                .setFullInMs(2_400_000);
        assertThat(only(fixture.findings()).text())
                .startsWith(
                        "The disk of broker 2 with /data will be full in 40 min: 104.9 MB of 1.0 GB are free.");
        disk.clearFullInMs().setFull(true).setFreeBytes(40 << 20);
        assertThat(only(fixture.findings())).matches(each -> each.severity() == Severity.DEGRADED)
                .matches(each -> each.text()
                        .contains("is full: 41.9 MB of 1.0 GB are free, and 52.4 MB are reserved."
                                + " Other replicas lead"));
    }

    @Test
    void aFullDiskIsAnOutageWhereNoOtherReplicaHasRoom() {
        ClusterFixture fixture = new ClusterFixture().topic("orders", 1, 2, 1, 2, 3).directory(2,
                new ObservedDirectory("/data", 1_000, 0, null, Set.of(new TopicPartition("orders", 0))));
        fixture.part(2, ResourcesPart.newBuilder()).addDisksBuilder().setDirectory("/data").setFull(true);
        assertThat(only(fixture.findings())).matches(each -> each.severity() == Severity.OUTAGE).matches(
                each -> each.text().contains("It refuses new records for 1 partition that it leads"));
    }

    @Test
    void aFullDiskIsNamedForThePartitionsThatItRefuses() {
        ClusterFixture fixture = new ClusterFixture().topic("orders", 2, 2, 1, 2, 3).directory(2,
                new ObservedDirectory("/data", 1_000, 0, null, Set.of(new TopicPartition("orders", 0))));
        fixture.part(2, ResourcesPart.newBuilder()).addDisksBuilder().setDirectory("/data").setFull(true);
        ObservedCluster cluster = fixture.build();
        assertThat(only(ClusterDiagnosis.of(cluster).outages()).code()).isEqualTo("diskFull");
        ObservedCluster elsewhere = cluster.with(List.of(cluster.partitions().getLast()));
        assertThat(ClusterDiagnosis.of(elsewhere).partitionFindings()).isEmpty();
    }

    private static ObservedDirectory disk(long total, long usable) {
        return new ObservedDirectory("/data", total, usable, null, Set.of());
    }

    @Test
    void damagedRecordsAreAnOutageOnlyWhereTheLeaderHasThem() {
        ClusterFixture fixture = new ClusterFixture().topic("orders", 2, 1, 1, 2, 3);
        DamagedReplica.Builder damaged = DamagedReplica.newBuilder().setTopic("orders").setPartition(1);
        fixture.part(2, ScrubPart.newBuilder()).addDamagedReplicas(damaged);
        assertThat(only(fixture.findings())).matches(each -> each.severity() == Severity.DEGRADED)
                .matches(each -> each.text()
                        .startsWith("The replica of orders-1 on broker 2 has damaged records."));
        fixture.part(1, ScrubPart.newBuilder()).addDamagedReplicas(damaged)
                .addDamagedReplicas(DamagedReplica.newBuilder().setTopic("deleted"));
        assertThat(fixture.findings()).extracting(HealthFinding::code).containsExactly("damagedLeader",
                "damagedReplica");
        assertThat(ClusterDiagnosis.of(fixture.build()).outages()).hasSize(1);
    }

    @Test
    void aStoreThatFailsIsNamedWithThePartitionsThatUseIt() {
        ClusterFixture fixture = new ClusterFixture().topic("orders", 2, 1, 1, 2, 3);
        fixture.part(2, RemoteStoragePart.newBuilder()).getRemoteStorageBuilder()
                .setProblem("No connection to the store.")
                .setProblemSinceMs(9_000);
        assertThat(only(fixture.findings()).text())
                .startsWith(
                        "The remote storage fails for broker 2: No connection to the store. Check the store");
        assertThat(ClusterDiagnosis.of(fixture.build()).partitionFindings()).isEmpty();
        TieredPartition.Builder tiered = fixture.part(1, RemoteStoragePart.newBuilder())
                .getRemoteStorageBuilder().addPartitionsBuilder()
                .setTopic("orders").setPartition(1).setProblem("access is denied");
        assertThat(only(ClusterDiagnosis.of(fixture.build()).partitionFindings()))
                .matches(each -> each.severity() == Severity.DEGRADED
                        && each.text().contains("access is denied."))
                .matches(each -> each.text().contains("Consumers of old records of orders-1 wait"));
        tiered.setRefusesRecords(true);
        assertThat(only(ClusterDiagnosis.of(fixture.build()).outages()).code())
                .isEqualTo("remoteBacklogFull");
    }

    @Test
    void damagedRemoteSegmentsAreNamedWithTheirPartitionAndOffsets() {
        ClusterFixture fixture = new ClusterFixture().topic("orders", 2, 1, 1, 2, 3);
        fixture.part(1, RemoteStoragePart.newBuilder()).getRemoteStorageBuilder().addPartitionsBuilder()
                .setTopic("orders").setPartition(1)
                .setDamagedSegments(1).setDamage("offsets 5 to 9: missing object a.log");
        HealthFinding finding = only(ClusterDiagnosis.of(fixture.build()).partitionFindings());
        assertThat(finding.code()).isEqualTo("remoteSegmentsDamaged");
        assertThat(finding.text()).contains("in orders-1 at offsets 5 to 9: missing object a.log.");
    }

    @Test
    void clocksAreComparedByMoreThanTheErrorOfTheReading() {
        ClusterFixture fixture = new ClusterFixture();
        NodeStatusResponse.Builder status = fixture.status(2);
        status.setWallClockMs(status.getWallClockMs() + 1_000);
        assertThat(fixture.findings()).isEmpty();
        status.setWallClockMs(status.getWallClockMs() + 4_000);
        assertThat(only(fixture.findings()).text())
                .startsWith("The clock of node 2 is 5 s ahead of that of node 1.");
    }

    @Test
    void differentVersionsAndLowFeatureLevelsHarmNothing() {
        ClusterFixture fixture = new ClusterFixture().feature(new ObservedFeature("metadata.version", 1, 2));
        HealthFinding feature = only(fixture.findings());
        assertThat(feature.text()).contains("The level of metadata.version is 1, and the nodes support 2.");
        fixture.status(2).setVersion("1.1");
        HealthFinding versions = only(fixture.findings());
        assertThat(versions.text()).contains("1.0 on nodes 1 and 3, 1.1 on node 2");
        assertThat(HealthFinding.isWell(List.of(feature, versions))).isTrue();
    }

    @Test
    void noHigherLevelIsAdvisedWhileTheVersionOfANodeIsUnknown() {
        ClusterFixture fixture = new ClusterFixture().feature(new ObservedFeature("metadata.version", 1, 2))
                .silent(3);
        assertThat(fixture.findings()).isNotEmpty()
                .noneMatch(each -> each.text().contains("features upgrade"));
    }

    @Test
    void aTopicWithNoMoreReplicasThanItsMinimumTakesWritesButHasNoReserve() {
        for (int minimum : List.of(2, 3)) {
            HealthFinding tight = only(new ClusterFixture()
                    .partition(new ObservedPartition("orders", 0, 1, List.of(1, 2), List.of(1, 2)), minimum)
                    .findings());
            assertThat(tight.severity()).isEqualTo(Severity.NOTICE);
            assertThat(tight.text()).contains("no more replicas than min.insync.replicas");
        }
    }

    @Test
    void aTopicWithOneReplicaAmongThreeBrokersGetsTheRiskAndTheCommand() {
        HealthFinding single = only(new ClusterFixture()
                .partition(new ObservedPartition("orders", 0, 1, List.of(1), List.of(1)), 1).findings());

        assertThat(single.code()).isEqualTo("singleCopy");
        assertThat(single.text()).contains("orders has only one replica", "loss of one disk",
                "'tidemark reassign run --topics orders --replicas 3 ");
    }

    @Test
    void aTopicThatOneReplicaAcknowledgesGetsAThirdReplicaOrAHigherMinimum() {
        Map.of(List.of(1, 2), "--topics orders --replicas 3", List.of(1, 2, 3), "Set min.insync.replicas=2")
                .forEach((replicas, remedy) -> assertThat(only(new ClusterFixture()
                        .partition(new ObservedPartition("orders", 0, 1, replicas, replicas), 1).findings())
                        .text())
                        .contains("on one disk only", remedy));
    }

    @Test
    void aHundredThousandPartitionsGiveAShortText() {
        ClusterFixture fixture = new ClusterFixture().topic("copying", 50_000, 1, 1, 3)
                .topic("stopped", 50_000, 1, 1);
        for (int partition = 0; partition < 1_000; partition++)
            fixture.outOfSync(1, "copying", partition,
                    OutOfSyncReplica.newBuilder().setBrokerId(2).setLagRecords(partition).setSinceMs(9_000)
                            .build());
        List<HealthFinding> findings = fixture.findings();
        assertThat(findings).extracting(each -> each.partitions().count()).containsExactly(50_000, 50_000);
        assertThat(findings).allMatch(each -> each.text().length() < 1_000);
    }
}
