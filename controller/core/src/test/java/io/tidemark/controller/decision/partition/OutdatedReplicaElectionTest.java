package io.tidemark.controller.decision.partition;

import static io.tidemark.controller.decision.ReportedLogEnds.MAX_WAIT_MS;
import static io.tidemark.controller.decision.partition.LongestLogElection.ABSENT_WAIT_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.id.Era;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.controller.call.EpochEnd;
import io.tidemark.controller.call.LogEnd;
import io.tidemark.controller.call.LogEndReport;
import io.tidemark.controller.decision.BrokerReports;
import io.tidemark.controller.decision.Sweep;
import io.tidemark.controller.lifecycle.LogEndReports;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Elections among eligible replicas that have lost power, so that their disks may be older snapshots. */
class OutdatedReplicaElectionTest {
    private static final int NONE = PartitionImage.NO_LEADER;
    private static final String AFTER_BLACKOUT = "1 2 3 / elr 1 2 / last 1";

    private final TestCluster cluster = new TestCluster(3);
    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("controller");
    private final LogEndReports reports = new LogEndReports(shard, scheduler.clock(), () -> cluster.image,
            this::elect);
    private long uncleanElections;

    OutdatedReplicaElectionTest() {
        cluster.topic("t");
        cluster.config("t", "min.insync.replicas", "2");
    }

    @Test
    void theEligibleReplicaWithTheLongestLogLeadsOnceAllHaveReported() {
        begin(AFTER_BLACKOUT);
        report(1, log(0, 10));
        report(2, log(0, 30));
        assertThat(leader()).isEqualTo(NONE);

        report(3, log(0, 30));

        assertThat(leader()).isEqualTo(2);
        assertThat(reports.delayedElections()).isOne();
    }

    @Test
    void aSnapshotsLaterEpochDoesNotReplaceCommittedRecords() {
        begin(AFTER_BLACKOUT);
        report(1, log(1, 12).addEpochs(epoch(0, 10)).setHighWatermark(10));
        report(2, log(0, 30).setHighWatermark(30));
        report(3, log(0, 30).setHighWatermark(30));

        assertThat(leader()).isEqualTo(2);
    }

    @Test
    void aReplicaThatContinuesTheOnlyEligibleLogLeadsAfterAShortWait() {
        cluster.fence(2);
        begin(AFTER_BLACKOUT);
        report(1, log(0, 10));
        report(3, log(0, 30));
        passMs(ABSENT_WAIT_MS - 1);
        assertThat(leader()).isEqualTo(NONE);

        passMs(1_000);

        assertThat(cluster.describe("t", 0)).isEqualTo("1 2 3 / isr 3 / elr 1 2 / leader 3");
        assertThat(uncleanElections).isZero();
    }

    @Test
    void committedRecordsCountWhereTheReportsShareNoEpoch() {
        assertThat(leaderWithoutBroker2(log(0, 10), log(20, 30).setHighWatermark(25))).isEqualTo(3);
    }

    @Test
    void aLongerLogThatHasDivergedDoesNotLead() {
        assertThat(leaderWithoutBroker2(log(0, 10), log(1, 30).addEpochs(epoch(0, 5)))).isOne();
    }

    @Test
    void aLongerLogThatHasMissedADeletionDoesNotLead() {
        assertThat(leaderWithoutBroker2(log(0, 10).setStartOffset(5), log(0, 30))).isOne();
    }

    @Test
    void aLongerLogOfAnEarlierEraDoesNotLead() {
        cluster.fence(2);
        cluster.partition("t", Events.partition(TestCluster.id("t"), 0, 1, 2, 3).clearIsr()
                .addEligibleLeaderReplicas(1).setLeader(NONE).setLeaderEpoch(Era.firstEpoch(1)));
        report(1, log(0, 10));
        report(3, log(0, 30).setHighWatermark(30));
        shard.run(this::elect);

        passMs(ABSENT_WAIT_MS + 1_000);

        assertThat(leader()).isOne();
    }

    @Test
    void theLastLeaderAloneWaitsLongerButNotForEver() {
        cluster.fence(2, 3);
        begin(AFTER_BLACKOUT);
        report(1, log(0, 10));
        passMs(MAX_WAIT_MS - 1);
        assertThat(leader()).isEqualTo(NONE);

        passMs(1_000);

        assertThat(leader()).isOne();
    }

    @Test
    void aRunningBrokerHasTheLongerTimeToReport() {
        begin(AFTER_BLACKOUT);
        report(1, log(0, 10));
        report(3, log(0, 10));
        passMs(MAX_WAIT_MS - 1);

        report(2, log(0, 30));

        assertThat(leader()).isEqualTo(2);
    }

    /** The heartbeats of the previous release say the same. */
    @Test
    void anEligibleReplicaThatHasNotLostPowerLeadsAtOnce() {
        cluster.fence(1, 3);
        heartbeat(2, LogEndReport.newBuilder());

        begin(AFTER_BLACKOUT);

        assertThat(leader()).isEqualTo(2);
        assertThat(reports.delayedElections()).isZero();
    }

    @Test
    void theFirstHeartbeatOfSuchAReplicaEndsTheWait() {
        begin(AFTER_BLACKOUT);
        report(1, log(0, 10));

        heartbeat(2, LogEndReport.newBuilder());

        assertThat(leader()).isEqualTo(2);
    }

    @Test
    void theHeartbeatOfAnEarlierProcessDoesNotCount() {
        heartbeat(1, LogEndReport.newBuilder());
        cluster.apply(List.of(Events.registered(1, 20), Events.unfenced(1, 20)));

        begin(AFTER_BLACKOUT);

        assertThat(leader()).isEqualTo(NONE);
    }

    @Test
    void anOnlyReplicaLeadsAtOnce() {
        begin("1 / elr 1 / last 1");

        assertThat(leader()).isOne();
    }

    private int leaderWithoutBroker2(LogEnd.Builder ofEligible, LogEnd.Builder ofOther) {
        cluster.fence(2);
        begin(AFTER_BLACKOUT);
        report(1, ofEligible);
        report(3, ofOther);
        passMs(ABSENT_WAIT_MS + 1_000);
        return leader();
    }

    private void begin(String partition) {
        cluster.partition("t", partition);
        shard.run(this::elect);
    }

    private void elect() {
        ClusterImage before = cluster.image;
        Sweep sweep = UncleanElectionSweep.ofAllTopics();
        while (!sweep.isDone())
            cluster.apply(sweep.step(cluster.image, cluster.context().with(BrokerReports.of(reports))));
        ClusterDelta delta = ClusterDelta.between(before, cluster.image);
        UncleanElections unclean = new UncleanElections(delta, TestCluster.DEFAULTS);
        uncleanElections += delta.topics().values().stream().flatMapToInt(unclean::of).count();
    }

    private void report(int broker, LogEnd.Builder end) {
        end.setTopicIdHigh(TestCluster.id("t").getMostSignificantBits())
                .setTopicIdLow(TestCluster.id("t").getLeastSignificantBits())
                .setLeaderEpoch(cluster.get("t", 0).leaderEpoch());
        heartbeat(broker, LogEndReport.newBuilder().setMayBeOutdated(true).addEnds(end));
    }

    private void heartbeat(int broker, LogEndReport.Builder report) {
        shard.run(() -> reports.onHeartbeat(cluster.broker(broker), report.build()));
    }

    private static LogEnd.Builder log(int lastEpoch, long endOffset) {
        return LogEnd.newBuilder().setEndOffset(endOffset).addEpochs(epoch(lastEpoch, endOffset));
    }

    private static EpochEnd epoch(int leaderEpoch, long endOffset) {
        return EpochEnd.newBuilder().setLeaderEpoch(leaderEpoch).setEndOffset(endOffset).build();
    }

    private void passMs(long ms) {
        scheduler.runForMs(ms, 10_000);
    }

    private int leader() {
        return cluster.get("t", 0).leader();
    }
}
