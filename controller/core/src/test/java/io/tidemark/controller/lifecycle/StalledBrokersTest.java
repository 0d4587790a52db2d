package io.tidemark.controller.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.controller.call.LeaseTerms;
import io.tidemark.controller.call.StallFields;
import io.tidemark.controller.call.StallReport;
import io.tidemark.controller.call.StalledDirectory;
import io.tidemark.controller.call.StalledTopic;
import io.tidemark.controller.decision.ControllerResult;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StalledBrokersTest {
    private final LifecycleFixture fixture = new LifecycleFixture();
    private final List<HeartbeatingBroker> brokers = List.of(fixture.unfenced(1), fixture.unfenced(2),
            fixture.unfenced(3));

    @BeforeEach
    void allWork() {
        for (int id = 1; id <= 3; id++)
            works(id, 0);
    }

    private long nowMs() {
        return fixture.scheduler().clock().elapsedMs();
    }

    private void works(int id, long recentDelayMs) {
        brokers.get(id - 1).reportStalls(
                () -> StallReport.newBuilder().setProbeAgeMs(100).setRecentDelayMs(recentDelayMs).build());
    }

    private void reports(int id, BiFunction<StallReport.Builder, Long, StallReport.Builder> byElapsedMs) {
        long sinceMs = nowMs();
        brokers.get(id - 1)
                .reportStalls(() -> byElapsedMs.apply(StallReport.newBuilder(), nowMs() - sinceMs).build());
    }

    private void getsStuck(int id) {
        reports(id, StallReport.Builder::setStuckMs);
    }

    private void assertNothingChangesFor(long ms) {
        long offset = fixture.endOffset();
        fixture.runForMs(ms);
        assertThat(fixture.endOffset()).isEqualTo(offset);
    }

    @Test
    void stuckBrokerIsReplacedAndStaysFencedUntilItContinues() {
        fixture.topic(new int[] {1, 2, 3}, new int[] {2, 3, 1});
        getsStuck(1);
        assertThat(fixture.msUntilFenced(1)).isBetween(1_250L, 1_600L);
        assertThat(fixture.partition(0).leader()).isEqualTo(2);
        assertThat(fixture.partition(1).isr().toList()).containsExactly(2, 3);
        assertNothingChangesFor(5_000);
        works(1, 5_000);
        fixture.runForMs(600);
        assertThat(fixture.isFenced(1)).isFalse();
    }

    @Test
    void nothingMovesWhenAllAreStuckAndContinueOneAfterTheOther() {
        fixture.topic(new int[] {1, 2, 3}, new int[] {2, 3, 1}, new int[] {3, 1, 2});
        for (int id = 1; id <= 3; id++)
            getsStuck(id);
        assertNothingChangesFor(20_000);
        for (int id = 1; id <= 3; id++) {
            works(id, 20_000);
            assertNothingChangesFor(2_000);
        }
    }

    @Test
    void idleFollowersWhoseProbesHangAreNoSuccessors() {
        fixture.topic(new int[] {1, 2, 3});
        getsStuck(1);
        reports(2, StallReport.Builder::setProbeAgeMs);
        reports(3, (report, _) -> report);
        assertNothingChangesFor(20_000);
    }

    @Test
    void aResponseCarriesTheControllersDoubtBesideItsRequestForProbes() {
        fixture.leadershipDoubtMs = 700;
        fixture.runForMs(600);
        var response = brokers.getFirst().heartbeats().getLast();
        var received = new BrokerHeartbeatResponseData(
                MessageUtil.toByteBufferAccessor(response, (short) 1), (short) 1);
        assertThat(received.unknownTaggedFields()).as("the request for probes, and the terms").hasSize(2);
        assertThat(LeaseTerms.read(received).doubtMs()).isEqualTo(700);
    }

    @Test
    void probesAreRequestedOnlyWhileABrokerMayHaveToBeReplaced() {
        fixture.runForMs(600);
        assertThat(StallFields.wantsProbe(brokers.get(1).heartbeats().getLast())).isFalse();
        getsStuck(1);
        fixture.runForMs(800);
        assertThat(StallFields.wantsProbe(brokers.get(1).heartbeats().getLast())).isTrue();
        fixture.runForMs(2_000);
        assertThat(StallFields.wantsProbe(brokers.get(1).heartbeats().getLast())).isFalse();
    }

    @Test
    void successorsWithDelaysOfTheirOwnTakeOverLater() {
        fixture.topic(new int[] {1, 2, 3});
        works(2, 1_000);
        works(3, 1_000);
        getsStuck(1);
        assertThat(fixture.msUntilFenced(1)).isBetween(4_000L, 4_400L);
    }

    @Test
    void decisionsAvoidAStuckBrokerOnlyWhileOthersDoBetter() {
        fixture.topic(new int[] {1});
        getsStuck(1);
        assertThat(avoidedAfterMs(800)).isEmpty();
        assertThat(avoidedAfterMs(1_000)).containsExactly(1);
        works(1, 0);
        assertThat(avoidedAfterMs(600)).isEmpty();
    }

    private Set<Integer> avoidedAfterMs(long ms) {
        fixture.runForMs(ms);
        AtomicReference<Set<Integer>> avoided = new AtomicReference<>();
        fixture.controllers().submit((_, context) -> {
            avoided.set(context.reports().stalled());
            return ControllerResult.withoutRecords("read");
        });
        return avoided.get();
    }

    @Test
    void partitionWithoutAnotherReplicaKeepsItsLeader() {
        fixture.topic(new int[] {1, 2, 3}, new int[] {1});
        getsStuck(1);
        fixture.runForMs(20_000);
        assertThat(fixture.partition(0).leader()).isEqualTo(2);
        assertThat(fixture.partition(1).leader()).isEqualTo(1);
        assertThat(fixture.isFenced(1)).isFalse();
    }

    @Test
    void stuckBrokerThatCannotBeFencedLeavesTheIsrsInWhichItFollows() {
        fixture.topic(new int[] {1}, new int[] {2, 3, 1});
        getsStuck(1);
        fixture.runForMs(1_800);
        assertThat(fixture.isFenced(1)).isFalse();
        assertThat(fixture.partition(1).isr().toList()).containsExactly(2, 3);
        assertThat(fixture.partition(1).leader()).isEqualTo(2);
        assertThat(fixture.partition(1).leaderEpoch()).isOne();
        assertNothingChangesFor(20_000);
    }

    @Test
    void stuckFollowerStaysWhereTooFewOthersWork() {
        fixture.topic(new int[] {1}, new int[] {2}, new int[] {3, 2, 1});
        getsStuck(1);
        getsStuck(2);
        assertNothingChangesFor(20_000);
    }

    @Test
    void singleWorkingReplicaTakesOverOnlyAfterALongStall() {
        fixture.topic(new int[] {1, 2, 3});
        getsStuck(1);
        getsStuck(2);
        assertNothingChangesFor(StalledBrokers.LASTING_MS - 100);
        fixture.runForMs(600);
        assertThat(fixture.partition(0).leader()).isEqualTo(3);
        assertThat(fixture.partition(0).eligibleLeaderReplicas().toList()).isNotEmpty();
    }

    @Test
    void stalledDirectoryCostsOnlyItsOwnPartitions() {
        fixture.topic(new int[] {1, 2, 3}, new int[] {1, 2, 3});
        reports(1, (report, ms) -> report.setDiskStalledMs(ms)
                .addTopics(StalledTopic.newBuilder().setName("orders").addPartitions(1)));
        fixture.runForMs(1_600);
        assertThat(fixture.partition(1).isr().toList()).containsExactly(2, 3);
        assertThat(fixture.partition(0).leader()).isEqualTo(1);
        assertNothingChangesFor(20_000);
    }

    @Test
    void directoriesThatStallAtDifferentTimesAreEachJudgedByThemselves() {
        // No other replica can take the first directory's partition, so that it stays the worst one.
        fixture.topic(new int[] {1}, new int[] {1, 2, 3}, new int[] {1, 2, 3});
        reports(1, (report, ms) -> {
            report.setDiskStalledMs(ms).addTopics(orders(0));
            return ms <= 5_000 ? report : report.addOtherDirectories(
                    StalledDirectory.newBuilder().setStalledMs(ms - 5_000).addTopics(orders(1)));
        });
        assertNothingChangesFor(6_200);
        fixture.runForMs(400);
        assertThat(fixture.partition(1).leader()).isEqualTo(2);
        assertThat(fixture.partition(0).leader()).isEqualTo(1);
        assertThat(fixture.partition(2).leader()).isEqualTo(1);
    }

    private static StalledTopic.Builder orders(int partition) {
        return StalledTopic.newBuilder().setName("orders").addPartitions(partition);
    }

    @Test
    void brokerWithoutAReportIsNoSuccessor() {
        fixture.unfenced(4);
        fixture.topic(new int[] {1, 4});
        getsStuck(1);
        assertNothingChangesFor(20_000);
    }

    @Test
    void preferredLeaderReturnsOnceItHasBeenSteady() {
        fixture.topic(new int[] {1, 2, 3});
        getsStuck(1);
        fixture.msUntilFenced(1);
        works(1, 0);
        fixture.runForMs(600);
        fixture.isr(1, 2, 3);
        assertNothingChangesFor(LeaderRebalance.STEADY_MS - 600);
        fixture.runForMs(12_000);
        assertThat(fixture.partition(0).leader()).isEqualTo(1);
    }

    private long hangsUntilFenced() {
        brokers.getFirst().hang();
        long ms = fixture.msUntilFenced(1);
        brokers.getFirst().goOn();
        fixture.runForMs(2_010);
        return ms;
    }

    @Test
    void flappingBrokerIsReplacedEquallyFastEachTime() {
        assertThat(Stream.generate(this::hangsUntilFenced).limit(14)).allMatch(ms -> ms < 1_600);
    }

    @Test
    void lateHeartbeatsExtendTheSessionButNotTheLifeOfADeadProcess() {
        for (int pauseMs : List.of(1_000, 3_000)) {
            brokers.getFirst().hang();
            assertNothingChangesFor(pauseMs);
            brokers.getFirst().goOn();
            fixture.runForMs(600);
        }
        brokers.getFirst().kill();
        assertThat(fixture.msUntilFenced(1)).isLessThan(100);
    }

    @Test
    void allowanceExtendsAllSessions() {
        fixture.congestionMs = 3_000;
        assertThat(hangsUntilFenced()).isBetween(4_250L, 4_600L);
    }

    @Test
    void allowanceExtendsTheToleratedStall() {
        fixture.topic(new int[] {1, 2, 3});
        fixture.congestionMs = 3_000;
        getsStuck(1);
        assertThat(fixture.msUntilFenced(1)).isBetween(4_250L, 4_650L);
    }

    @Test
    void controllerWithoutAMajorityGivesTheLargestAllowance() {
        fixture.hasLostMajority = true;
        assertThat(hangsUntilFenced()).isBetween(8_750L, 9_100L);
    }
}
