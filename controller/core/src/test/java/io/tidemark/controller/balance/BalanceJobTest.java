package io.tidemark.controller.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.controller.call.BalanceDirective;
import io.tidemark.controller.decision.ClusterImages;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class BalanceJobTest {
    private static final int PARTITIONS = 40;

    /** Broker 3 is new, and has nothing yet. */
    private final BalancedCluster cluster = new BalancedCluster(4, PARTITIONS);

    /** Steps until the first copies are under way. */
    private BalanceStep begin() {
        BalanceStep step = cluster.step();
        while (step.starts().isEmpty())
            step = cluster.step();
        return step;
    }

    // ---- what it is for

    @Test
    void newBrokerGetsItsShareInSmallSteps() {
        BalanceStep first = begin();
        assertThat(first.starts()).hasSize(MovesUnderWay.MAX_LARGE_COPIES)
                .allSatisfy(each -> assertThat(each.why()).contains("broker 3 has"));
        assertThat(first.directive().getCopiesList())
                .as("the brokers are told of the limit with the reassignment")
                .hasSize(MovesUnderWay.MAX_LARGE_COPIES)
                .allSatisfy(each -> assertThat(each.getAddedList()).containsExactly(3));
        assertThat(first.directive().getCopyBytesPerSecond()).isPositive();
        cluster.settle();
        assertThat(cluster.replicasOn(3)).isBetween(27, 33);
        assertThat(cluster.reassigning()).isEmpty();
        for (int i = 0; i < PARTITIONS; i++)
            assertThat(cluster.partition(i).leader()).isEqualTo(cluster.partition(i).preferredLeader());
    }

    @Test
    void nothingMovesUntilARecoveryIsConfirmed() {
        NodeConfig file = NodeConfigs.of("node.id=1", "auto.replica.rebalance.enable=true");
        ClusterImage recovered = ClusterImage.EMPTY.replay(Events.recovered(1), 1).after();
        cluster.settings = BalanceSettings.of(file, recovered);
        for (int i = 0; i < 10; i++)
            assertThat(cluster.step().starts()).isEmpty();

        cluster.settings = BalanceSettings.of(file, recovered.replay(Events.recoveryConfirmed()));
        cluster.settle();

        assertThat(cluster.replicasOn(3)).isPositive();
    }

    @Test
    void cordonedBrokersKeepWhatTheyHaveAndGetNothing() {
        cluster.cordoned = Set.of(0, 3);
        cluster.step();
        assertThat(cluster.step().directive().getStatus()).contains("are balanced");
        assertThat(cluster.replicasOn(0)).isEqualTo(PARTITIONS);
        assertThat(cluster.replicasOn(3)).isZero();
    }

    @Test
    void evenClusterIsLeftAloneUntilTheNextLook() {
        cluster.settle();
        BalanceStep rest = cluster.step();
        assertThat(rest.starts()).isEmpty();
        assertThat(rest.nextMs()).isGreaterThan(200_000);
        assertThat(rest.wantsReplicasSince()).isEmpty();
        assertThat(cluster.stepAfterMs(300_000).wantsReplicasSince()).isPresent();
        assertThat(cluster.step().starts()).isEmpty();
    }

    @Test
    void limitFallsWhileBrokersTakeLonger() {
        long before = begin().directive().getCopyBytesPerSecond();
        cluster.shardDelayNanos = TimeUnit.MILLISECONDS.toNanos(50);
        BalanceDirective after = cluster.stepAfterMs(5_000).directive();
        assertThat(after.getCopyBytesPerSecond()).isLessThan(before);
    }

    @Test
    void drainedBrokerLosesAllAndGetsNothing() {
        cluster.settle();
        cluster.settings = new BalanceSettings(true, BalancedCluster.ON.intervalNanos(),
                BalancedCluster.ON.maxBytesPerSecond(), Set.of(0), List.of(), 3);
        cluster.settle();
        assertThat(cluster.replicasOn(0)).isZero();
        cluster.stepAfterMs(300_000);
        assertThat(cluster.step().starts()).isEmpty();
        assertThat(cluster.step().directive().getStatus()).contains("are balanced");
        cluster.image = ClusterImages.fenced(cluster.image, 0);
        cluster.stepAfterMs(300_000);
        assertThat(cluster.step().directive().getStatus()).as("nobody waits for it").contains("are balanced");
    }

    @Test
    void saysWhyABrokerCannotBeDrained() {
        cluster.settings = new BalanceSettings(true, BalancedCluster.ON.intervalNanos(),
                BalancedCluster.ON.maxBytesPerSecond(), Set.of(0, 3), List.of(), 3);
        cluster.step();
        assertThat(cluster.step().directive().getStatus()).contains("cannot drain all", "too few brokers");
    }

    @Test
    void lastReportOfABrokerThatIsGoneDoesNotSlowTheOthers() {
        long before = begin().directive().getCopyBytesPerSecond();
        cluster.shardDelayNanos = TimeUnit.MILLISECONDS.toNanos(50);
        cluster.step();
        cluster.silent.add(2);
        cluster.shardDelayNanos = 100_000;
        assertThat(cluster.stepAfterMs(15_000).directive().getCopyBytesPerSecond()).isGreaterThan(before);
    }

    // ---- failures

    @Test
    void newActiveControllerGoesOnWithTheMovesOfTheOldOne() {
        begin();
        List<Integer> underWay = cluster.reassigning();
        assertThat(underWay).isNotEmpty();
        cluster.failOver();
        BalanceStep taken = cluster.step();
        assertThat(taken.directive().getCopiesCount()).isEqualTo(underWay.size());
        assertThat(taken.directive().getCopyBytesPerSecond()).as("the copies stay limited").isPositive();
        assertThat(taken.starts()).isEmpty();
        cluster.copyAll();
        cluster.stepAfterMs(TimeUnit.NANOSECONDS.toMillis(BalanceJob.ADOPTION_NANOS));
        cluster.settle();
        assertThat(cluster.replicasOn(3)).isBetween(27, 33);
    }

    @Test
    void movesToABrokerThatDiesAreCancelled() {
        begin();
        cluster.image = ClusterImages.fenced(cluster.image, 3);
        assertThat(cluster.step().cancels()).as("it may come back").isEmpty();
        BalanceStep late = cluster.stepAfterMs(
                TimeUnit.NANOSECONDS.toMillis(MovesUnderWay.PATIENCE_NANOS));
        assertThat(late.cancels()).hasSize(MovesUnderWay.MAX_LARGE_COPIES);
        assertThat(cluster.reassigning()).isEmpty();
        cluster.settle();
        assertThat(cluster.replicasOn(3)).isZero();
        cluster.image = cluster.image.replay(Events.unfenced(3, ClusterImages.epoch(3)));
        cluster.stepAfterMs(300_000);
        cluster.settle();
        assertThat(cluster.replicasOn(3)).isBetween(27, 33);
    }

    @Test
    void waitsForBrokersThatDoNotReport() {
        cluster.silent.add(1);
        cluster.step();
        assertThat(cluster.stepAfterMs(5_000).directive().getStatus()).contains("checking the load");
        BalanceStep waiting = cluster.stepAfterMs(30_000);
        assertThat(waiting.starts()).isEmpty();
        assertThat(waiting.directive().getStatus()).contains("waiting for brokers [1]");
        cluster.silent.clear();
        assertThat(begin().starts()).isNotEmpty();
    }

    @Test
    void makesNoPlanWhileABrokerRestarts() {
        cluster.image = ClusterImages.fenced(cluster.image, 1);
        cluster.step();
        BalanceStep waiting = cluster.stepAfterMs(BalanceJob.WAIT_MS);
        assertThat(waiting.directive().getStatus()).contains("waiting for brokers [1]");
        assertThat(waiting.wantsReplicasSince()).isEmpty();
        cluster.stepAfterMs(TimeUnit.NANOSECONDS.toMillis(
                BalanceJob.PATIENCE_INTERVALS * cluster.settings.intervalNanos()));
        assertThat(begin().starts()).as("it does not wait for ever").isNotEmpty();
    }

    // ---- operators

    @Test
    void switchedOffItFinishesWhatIsUnderWayAndStartsNothing() {
        begin();
        cluster.settings = BalancedCluster.OFF;
        BalanceStep off = cluster.step();
        assertThat(off.starts()).isEmpty();
        assertThat(off.isFinished()).isFalse();
        assertThat(off.directive().getCopyBytesPerSecond()).as("the copies stay limited").isPositive();
        cluster.copyAll();
        assertThat(cluster.step().isFinished()).isTrue();
        assertThat(cluster.replicasOn(3)).isEqualTo(MovesUnderWay.MAX_LARGE_COPIES);
        cluster.settings = BalancedCluster.ON;
        assertThat(begin().starts()).as("it looks at once when it is switched on").isNotEmpty();
    }

    @Test
    void cancelledMoveEndsThePlan() {
        begin();
        List<Integer> underWay = cluster.reassigning();
        cluster.decide(BalanceCommands.cancel(underWay.stream().map(cluster::id).toList()));
        assertThat(cluster.reassigning()).isEmpty();
        BalanceStep step = cluster.step();
        assertThat(step.starts()).isEmpty();
        assertThat(step.nextMs()).isGreaterThan(200_000);
        assertThat(cluster.replicasOn(3)).isZero();
    }

    @Test
    void startsNothingWhileSomebodyElseReassignsPartitions() {
        Move ofOperator = new Move(cluster.id(0), List.of(0, 1, 2), List.of(3, 1, 2), 0, "");
        cluster.decide(BalanceCommands.start(List.of(ofOperator)));
        BalanceStep waiting = cluster.step();
        assertThat(waiting.directive().getStatus()).contains("a manual reassignment of 1 partitions");
        assertThat(waiting.directive().getCopiesList()).as("it does not limit them").isEmpty();
        assertThat(cluster.stepAfterMs(BalanceJob.WAIT_MS).starts()).isEmpty();
        cluster.copyAll();
        assertThat(begin().starts()).isNotEmpty();
    }

    @Test
    void startsNoFurtherMovesOnceSomebodyElseReassignsPartitions() {
        List<Move> first = begin().starts();
        int other = 0;
        while (cluster.partition(other).isReassigning())
            other++;
        List<Integer> replicas = cluster.partition(other).replicas().toList();
        cluster.decide(BalanceCommands.start(List.of(new Move(cluster.id(other), replicas,
                List.of(3, replicas.get(1), replicas.get(2)), 0, ""))));
        assertThat(cluster.step().starts()).isEmpty();
        assertThat(cluster.step().directive().getCopiesCount()).isEqualTo(first.size());
    }

    @Test
    void partitionThatAnOperatorHasChangedMeanwhileIsNotTouched() {
        Move outdated = new Move(cluster.id(0), List.of(2, 1, 0), List.of(3, 1, 0), 0, "");
        cluster.decide(BalanceCommands.start(List.of(outdated)));
        assertThat(cluster.reassigning()).isEmpty();
    }

    @Test
    void topicThatIsDeletedMeanwhileEndsItsMoves() {
        begin();
        cluster.apply(List.of(Events.topicDeleted(BalancedCluster.TOPIC)));
        cluster.nowNanos += TimeUnit.SECONDS.toNanos(1);
        BalanceStep step = cluster.job
                .step(new Observation(cluster.nowNanos, cluster.image, java.util.Map.of(), cluster.settings,
                        Set.of()));
        assertThat(step.directive().getCopiesList()).isEmpty();
        assertThat(step.starts()).isEmpty();
    }
}
