package io.tidemark.controller.decision.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.ReplicaDirectories;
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

/** Elections after a power failure of all replicas; broker 1 is the last known leader. */
class LongestLogElectionTest {
    private static final int NONE = PartitionImage.NO_LEADER;

    private final TestCluster cluster = new TestCluster(3);
    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("controller");
    private final LogEndReports reports = new LogEndReports(shard, scheduler.clock(), () -> cluster.image,
            this::elect);

    LongestLogElectionTest() {
        cluster.topic("t");
        cluster.partition("t", "1 2 3 / last 1");
        shard.run(this::elect);
    }

    @Test
    void theLongestLogLeadsOnceAllHaveReported() {
        report(1, log(0, 10));
        report(2, log(0, 20));
        assertThat(leader()).isEqualTo(NONE);

        report(3, log(0, 30));

        assertThat(cluster.describe("t", 0)).isEqualTo("1 2 3 / isr 3 / leader 3");
    }

    @Test
    void aLaterEpochCountsMoreThanALaterOffset() {
        report(1, log(0, 10));
        report(2, log(1, 20).addEpochs(epoch(0, 15)));
        report(3, log(0, 30));

        assertThat(leader()).isEqualTo(2);
    }

    @Test
    void aLogThatHasDivergedDoesNotLeadHoweverLongItIs() {
        report(1, log(1, 10).addEpochs(epoch(0, 5)));
        report(2, log(2, 20).addEpochs(epoch(1, 9)));
        report(3, log(0, 30));

        assertThat(leader()).isOne();
    }

    @Test
    void theWaitForAMissingReplicaIsBounded() {
        cluster.fence(3);
        report(1, log(0, 10));
        report(2, log(0, 20));
        passMs(LogEndReports.MAX_WAIT_MS - 1);
        assertThat(leader()).isEqualTo(NONE);

        passMs(1_000);

        assertThat(leader()).isEqualTo(2);
    }

    @Test
    void aLongerReplicaThatIsStillFencedIsAwaited() {
        cluster.fence(3);
        report(1, log(0, 10));
        report(2, log(0, 10));
        report(3, log(0, 30));
        assertThat(leader()).isEqualTo(NONE);

        cluster.apply(List.of(Events.unfenced(3, cluster.epoch(3))));
        passMs(1_000);

        assertThat(leader()).isEqualTo(3);
    }

    @Test
    void theReportOfAnEarlierProcessDoesNotCount() {
        report(3, log(0, 30));
        cluster.apply(List.of(Events.registered(3, 20), Events.unfenced(3, 20)));
        report(1, log(0, 10));
        report(2, log(0, 20));
        assertThat(leader()).isEqualTo(NONE);

        report(3, log(0, 5));

        assertThat(leader()).isEqualTo(2);
    }

    @Test
    void aReplicaThatHasLostItsLogIsNotAwaited() {
        cluster.directory("t", 0, 3, ReplicaDirectories.LOST);
        report(1, log(0, 10));
        report(2, log(0, 10));

        assertThat(leader()).isOne();
    }

    @Test
    void allowingUncleanElectionsEndsTheWait() {
        report(1, log(0, 10));
        report(2, log(0, 20));

        cluster.config("t", "unclean.leader.election.enable", "true");
        shard.run(this::elect);

        assertThat(leader()).isEqualTo(2);
    }

    @Test
    void anUncleanElectionWithoutTheEligibleReplicaTakesTheLongestOtherLog() {
        cluster.fence(3);
        cluster.partition("t", "1 2 3 / elr 3 / last 3");
        report(1, log(0, 10).setPartition(1));
        report(2, log(0, 20).setPartition(1));

        cluster.config("t", "unclean.leader.election.enable", "true");
        shard.run(this::elect);

        assertThat(cluster.describe("t", 1)).isEqualTo("1 2 3 / isr 2 / leader 2");
    }

    private void elect() {
        Sweep sweep = UncleanElectionSweep.ofAllTopics();
        while (!sweep.isDone())
            cluster.apply(sweep.step(cluster.image, cluster.context().with(BrokerReports.of(reports))));
    }

    private void report(int broker, LogEnd.Builder end) {
        end.setTopicIdHigh(TestCluster.id("t").getMostSignificantBits())
                .setTopicIdLow(TestCluster.id("t").getLeastSignificantBits())
                .setLeaderEpoch(cluster.get("t", end.getPartition()).leaderEpoch());
        shard.run(() -> reports.onHeartbeat(cluster.broker(broker),
                LogEndReport.newBuilder().addEnds(end).build()));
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
