package io.tidemark.controller.decision.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.ReplicaDirectories;
import io.tidemark.controller.call.LogEnd;
import io.tidemark.controller.call.LogEndReport;
import io.tidemark.controller.decision.BrokerReports;
import io.tidemark.controller.decision.Sweep;
import io.tidemark.controller.decision.config.AlterConfigs;
import io.tidemark.controller.lifecycle.LogEndReports;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.List;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.junit.jupiter.api.Test;

/** The first election after a recovery of the quorum. */
class RecoveredLogsTest {
    private static final int NONE = PartitionImage.NO_LEADER;
    private static final int EPOCH = 1_000;
    private static final Uuid TOPIC = TestCluster.id("t");

    private final TestCluster cluster = new TestCluster(3);
    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("controller");
    private final LogEndReports reports = new LogEndReports(shard, scheduler.clock(), () -> cluster.image,
            this::elect);

    RecoveredLogsTest() {
        cluster.topic("t");
        cluster.config("t", "unclean.leader.election.enable", "true");
        cluster.partition("t",
                Events.partition(TOPIC, 0, 1, 2, 3).clearIsr().setLeader(NONE).setLeaderEpoch(EPOCH)
                        .setLastKnownLeader(PartitionImage.UNKNOWN_LEADER));
        shard.run(this::elect);
    }

    @Test
    void theLatestEpochLeadsThoughAFormerLeaderHasALongerLog() {
        report(log(0, 30), log(1, 15, 0, 10), log(1, 20, 0, 10));

        assertThat(cluster.get("t", 0).isLastLeaderUnknown()).isFalse();
        assertThat(cluster.describe("t", 0)).isEqualTo("1 2 3 / isr 3 / leader 3");
    }

    @Test
    void committedRecordsCountMoreThanUncommittedOnesOfALaterEpoch() {
        report(log(1, 12, 0, 10).setHighWatermark(10), log(0, 20).setHighWatermark(20), log(0, 20));

        assertThat(leader()).isEqualTo(2);
    }

    @Test
    void afterAnUncleanElectionTheLaterHistoryStays() {
        report(log(0, 20).setHighWatermark(20), log(1, 12, 0, 10).setHighWatermark(12), log(0, 5));

        assertThat(leader()).isEqualTo(2);
    }

    @Test
    void aLogThatRetentionHasEmptiedLeadsIfItEndsLater() {
        report(log(0, 20), LogEnd.newBuilder(), LogEnd.newBuilder().setEndOffset(50));

        assertThat(leader()).isEqualTo(3);
    }

    @Test
    void onlyAnOperatorEndsTheWaitForAReplica() {
        cluster.fence(3);
        report(log(0, 30), log(1, 20, 0, 10));
        scheduler.runForMs(10 * LogEndReports.MAX_WAIT_MS, 10_000);
        assertThat(leader()).isEqualTo(NONE);

        electUnclean();
        assertThat(leader()).isEqualTo(2);
    }

    @Test
    void theLongestLogIsAwaitedWhileItsBrokerIsFenced() {
        cluster.fence(3);
        report(log(0, 10), log(0, 10), log(0, 11));
        assertThat(leader()).isEqualTo(NONE);

        cluster.apply(List.of(Events.unfenced(3, cluster.epoch(3))));
        shard.run(this::elect);
        assertThat(leader()).isEqualTo(3);
    }

    @Test
    void aBrokerThatWasGivenUpIsNotAwaited() {
        cluster.directory("t", 0, 3, ReplicaDirectories.LOST);
        cluster.apply(List.of(Events.unregistered(3, cluster.epoch(3))));
        report(log(0, 10), log(0, 10));

        assertThat(leader()).isOne();
    }

    @Test
    void aPartitionWithoutAnyLogBeginsAgainOnlyOnAnOperatorsWord() {
        List.of(1, 2, 3).forEach(id -> cluster.directory("t", 0, id, ReplicaDirectories.LOST));
        report(LogEnd.newBuilder(), LogEnd.newBuilder(), LogEnd.newBuilder());
        assertThat(leader()).isEqualTo(NONE);

        electUnclean();
        assertThat(leader()).isOne();
    }

    @Test
    void noLeaderGetsAnEpochThatALogHasUsed() {
        report(log(0, 10), log(0, 10), log(EPOCH + 1, 20));
        electUnclean();

        assertThat(leader()).isEqualTo(NONE);
    }

    @Test
    void anUnconfirmedConfigAllowsNoUncleanElection() {
        cluster.apply(Events.recovered(1));
        cluster.fence(3);
        cluster.partition("t", "1 2 3 / elr 3 / last 3");
        shard.run(this::elect);

        assertThat(cluster.get("t", 1).hasLeader()).isFalse();
    }

    @Test
    void replacingAllConfigsConfirmsNothing() {
        cluster.apply(Events.recovered(1));
        AlterConfigsRequestData request = new AlterConfigsRequestData();
        request.resources().add(new AlterConfigsRequestData.AlterConfigsResource().setResourceName("")
                .setResourceType(ConfigResource.Type.BROKER.id()));

        assertThat(new AlterConfigs().decide(cluster.image, request, cluster.context()).records()).isEmpty();
    }

    private void elect() {
        Sweep sweep = UncleanElectionSweep.ofAllTopics();
        while (!sweep.isDone())
            cluster.apply(sweep.step(cluster.image, cluster.context().with(BrokerReports.of(reports))));
    }

    private void electUnclean() {
        Elections elections = new Elections(cluster.image, cluster.context().with(BrokerReports.of(reports)),
                ElectionType.UNCLEAN);
        elections.elect(cluster.image.topics().topic(TOPIC), "t", 0);
        cluster.apply(elections.records());
    }

    /** Reports the logs of the brokers from 1 on. */
    private void report(LogEnd.Builder... logs) {
        for (int i = 0; i < logs.length; i++) {
            BrokerImage broker = cluster.broker(i + 1);
            LogEndReport report = LogEndReport.newBuilder().addEnds(logs[i].setLeaderEpoch(EPOCH)
                    .setTopicIdHigh(TOPIC.getMostSignificantBits())
                    .setTopicIdLow(TOPIC.getLeastSignificantBits())).build();
            shard.run(() -> reports.onHeartbeat(broker, report));
        }
    }

    /** Takes pairs of a leader epoch and its end offset, the newest first. */
    private static LogEnd.Builder log(int... epochs) {
        LogEnd.Builder log = LogEnd.newBuilder().setEndOffset(epochs[1]);
        for (int i = 0; i < epochs.length; i += 2)
            log.addEpochsBuilder().setLeaderEpoch(epochs[i]).setEndOffset(epochs[i + 1]);
        return log;
    }

    private int leader() {
        return cluster.get("t", 0).leader();
    }
}
