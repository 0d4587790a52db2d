package io.tidemark.controller.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.active.ControllerFixture;
import io.tidemark.controller.active.QuorumListener;
import io.tidemark.controller.call.BalanceCopy;
import io.tidemark.controller.call.BalanceDirective;
import io.tidemark.controller.call.LoadReport;
import io.tidemark.controller.call.ReplicaLoads;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.partition.AlterPartitionReassignments;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The balance on an active controller, with brokers that ask it every second. */
class AutomaticBalanceTest {
    private static final int BROKERS = 4;
    private static final int PARTITIONS = 30;
    private static final long PLANNING_MS = 20;
    private static final Uuid TOPIC = new Uuid(8, 15);
    private static final Uuid INTERNAL = new Uuid(8, 16);

    private final ControllerFixture controllers = new ControllerFixture();
    private final AutomaticBalance balance = new AutomaticBalance(controllers.shard,
            controllers.scheduler.clock(), controllers.config, controllers.controller,
            planning -> controllers.shard.schedule(PLANNING_MS, planning));

    /** What each broker was told last. */
    private final @Nullable BalanceDirective[] told = new BalanceDirective[BROKERS];
    private int term;

    /** The internal topics for which the last broker sets no factor; the others set none at all. */
    private List<String> defaultsOfLast = InternalTopics.NAMES;

    @BeforeEach
    void lastBrokerIsEmpty() {
        controllers.quorum.setListener(new Listener());
        controllers.quorum.commitsAfterMs(2);
        controllers.shard.run(() -> controllers.controller.addActivationListener(balance));
        lead();
        List<MetadataRecord> records = new ArrayList<>();
        for (int id = 0; id < BROKERS; id++)
            records.addAll(List.of(Events.registered(id, 10 + id), Events.unfenced(id, 10 + id)));
        records.add(Events.topic(TOPIC, "orders"));
        for (int i = 0; i < PARTITIONS; i++)
            records.add(Events.created(Events.partition(TOPIC, i, i % 3, (i + 1) % 3)));
        write(records);
        runForSeconds(15);
    }

    /** As {@code CommittedFanOut} does it. */
    private final class Listener implements QuorumListener {
        @Override
        public void onLeaderStart(int started) {
            controllers.controller.onLeaderStart(started);
        }

        @Override
        public void onLeaderStop() {
            controllers.controller.onLeaderStop();
        }

        @Override
        public void onProposalFailed(int failed, String reason) {
            controllers.controller.onProposalFailed(failed, reason);
        }

        @Override
        public void onCommitted(List<Committed> entries) {
            controllers.controller.onCommitted(entries);
            entries.forEach(each -> balance.onCommitted(each.replayed().delta()));
        }

        @Override
        public void onSnapshot(ClusterImage image) {
            controllers.controller.onSnapshot(image);
        }
    }

    /** Begins another term, as another controller would. */
    private void lead() {
        controllers.quorum.termEnds(Integer.MAX_VALUE);
        controllers.quorum.leaderStarts(++term);
        controllers.runForMs(10);
        assertThat(controllers.isActive()).isTrue();
    }

    private void write(List<MetadataRecord> records) {
        controllers.submit((_, _) -> new ControllerResult<>(records, "written"));
        controllers.runForMs(10);
    }

    private void enable(boolean isEnabled) {
        write(List.of(Events.config(ConfigResourceType.CLUSTER_DEFAULT, "",
                Map.of("auto.replica.rebalance.enable", "" + isEnabled))));
    }

    /** Lets the brokers report and ask for some seconds. */
    private void runForSeconds(int seconds) {
        for (int i = 0; i < seconds; i++) {
            controllers.shard.run(() -> {
                for (int id = 0; id < BROKERS; id++)
                    exchange(id);
            });
            controllers.runForMs(1_000);
        }
    }

    private void exchange(int id) {
        BalanceDirective last = told[id];
        if (last != null) {
            LoadReport.Builder report = LoadReport.newBuilder().addAllCopies(last.getCopiesList())
                    .addAllDefaultFactorTopics(id == BROKERS - 1 ? defaultsOfLast : InternalTopics.NAMES);
            if (last.getWantsReplicas())
                report.setReplicas(ReplicaLoads.newBuilder().setWindowMs(1_000));
            balance.onReport(id, report.build());
        }
        BalanceDirective next = balance.directive(id);
        if (next != null)
            told[id] = next.equals(BalanceDirective.getDefaultInstance()) ? null : next;
    }

    private List<Integer> reassigning() {
        List<Integer> found = new ArrayList<>();
        for (int i = 0; i < PARTITIONS; i++) {
            PartitionImage partition = controllers.committed().topics().partition(TOPIC, i);
            if (partition != null && partition.isReassigning())
                found.add(i);
        }
        return found;
    }

    private BalanceDirective told(int broker) {
        return Objects.requireNonNull(told[broker]);
    }

    private List<Integer> copies() {
        return told(0).getCopiesList().stream().map(BalanceCopy::getPartition).toList();
    }

    private void cancelAll() {
        controllers.submit(BalanceCommands.cancel(reassigning().stream()
                .map(each -> new TopicIdPartition(TOPIC, each, "orders")).toList()));
    }

    @Test
    void nothingHappensUntilItIsSwitchedOn() {
        long written = controllers.committed().endOffset();
        runForSeconds(400);
        assertThat(told).containsOnlyNulls();
        assertThat(controllers.committed().endOffset()).isEqualTo(written);
    }

    @Test
    void brokersAreToldWhatIsCopiedAndHowFast() {
        enable(true);
        runForSeconds(5);
        assertThat(reassigning()).hasSize(PARTITIONS * 2 / BROKERS);
        assertThat(copies()).containsExactlyInAnyOrderElementsOf(reassigning());
        for (int id = 0; id < BROKERS; id++) {
            assertThat(told(id).getCopiesList()).isEqualTo(told(0).getCopiesList());
            assertThat(told(id).getCopyBytesPerSecond()).isPositive();
            assertThat(told(id).getWantsReplicas()).isFalse();
        }
    }

    @Test
    void nextActiveControllerGoesOnWithTheSameCopies() {
        enable(true);
        runForSeconds(5);
        List<Integer> before = reassigning();
        lead();
        runForSeconds(20);
        assertThat(copies()).containsExactlyInAnyOrderElementsOf(before);
        assertThat(reassigning()).isEqualTo(before);
    }

    @Test
    void switchedOffWhileTheControllerChangesItStillFinishesItsCopies() {
        enable(true);
        runForSeconds(5);
        List<Integer> before = reassigning();
        enable(false);
        lead();
        runForSeconds(20);
        assertThat(copies()).as("they stay limited").containsExactlyInAnyOrderElementsOf(before);
    }

    @Test
    void brokersAreToldWhenItIsOff() {
        enable(true);
        runForSeconds(2);
        assertThat(told).doesNotContainNull();
        enable(false);
        cancelAll();
        runForSeconds(5);
        assertThat(told).containsOnlyNulls();
        assertThat(reassigning()).isEmpty();
    }

    @Test
    void changeOfConfigsDuringAStepIsNotMissed() {
        enable(true);
        runForSeconds(5);
        cancelAll();
        runForSeconds(5);
        write(List.of(Events.config(ConfigResourceType.CLUSTER_DEFAULT, "",
                Map.of("replica.imbalance.check.interval.seconds", "200"))));
        enable(false);
        runForSeconds(5);
        assertThat(told).containsOnlyNulls();
    }

    @Test
    void formerActiveControllerStops() {
        enable(true);
        runForSeconds(2);
        controllers.quorum.leaderStops();
        controllers.runForMs(10);
        assertThat(controllers.shard.<@Nullable BalanceDirective>call(() -> balance.directive(1))).isNull();
        long proposed = controllers.quorum.log().size();
        controllers.runForMs(60_000);
        assertThat(controllers.quorum.log()).hasSize((int) proposed);
    }

    private void createWithOneReplica(String topic) {
        write(List.of(Events.topic(INTERNAL, topic), Events.created(Events.partition(INTERNAL, 0, 0))));
    }

    private void lastBrokerJoins() {
        int id = BROKERS - 1;
        write(List.of(Events.fenced(id, 10 + id)));
        runForSeconds(1);
        write(List.of(Events.unfenced(id, 10 + id)));
        runForSeconds(5);
    }

    private int internalReplicas() {
        return Objects.requireNonNull(controllers.committed().topics().partition(INTERNAL, 0)).replicas()
                .size();
    }

    @ParameterizedTest
    @ValueSource(strings = {"__consumer_offsets", "__transaction_state", "__share_group_state", "_schemas"})
    void defaultFactorIsRaisedWithinALimitWhenABrokerJoins(String topic) {
        createWithOneReplica(topic);
        lastBrokerJoins();
        assertThat(internalReplicas()).isEqualTo(3);
        assertThat(copies()).containsExactly(0);
        assertThat(told(0).getCopyBytesPerSecond()).isPositive();
        assertThat(reassigning()).as("the balance is off").isEmpty();
    }

    private void createAwaitingReplicas(int... replicas) {
        write(List.of(Events.topic(INTERNAL, "early"),
                Events.created(Events.partition(INTERNAL, 0, replicas).setAwaitsReplicas(true))));
    }

    private void reassignTo(Integer... replicas) {
        AlterPartitionReassignmentsRequestData request = new AlterPartitionReassignmentsRequestData();
        request.topics().add(new ReassignableTopic().setName("early")
                .setPartitions(List.of(new ReassignablePartition().setReplicas(List.of(replicas)))));
        controllers.submit(
                (image, context) -> new AlterPartitionReassignments().decide(image, request, context));
        controllers.runForMs(10);
    }

    @Test
    void topicOfASmallerClusterGrowsAndOneWithAChosenFactorDoesNot() {
        createAwaitingReplicas(0);
        lastBrokerJoins();
        assertThat(internalReplicas()).isEqualTo(3);
        assertThat(reassigning()).isEmpty();
    }

    @Test
    void topicOfASmallerClusterStopsGrowingOnceAnOperatorTakesReplicasAway() {
        createAwaitingReplicas(0, 1);
        reassignTo(0);
        lastBrokerJoins();
        assertThat(internalReplicas()).isOne();
        assertThat(controllers.committed().topics().counts().awaitingReplicas()).isZero();
    }

    @Test
    void topicOfASmallerClusterStillGrowsAfterACancelledRaise() {
        createAwaitingReplicas(0);
        lastBrokerJoins();
        controllers.submit(BalanceCommands.cancel(List.of(new TopicIdPartition(INTERNAL, 0, "early"))));
        runForSeconds(5);
        assertThat(internalReplicas()).isOne();
        lastBrokerJoins();
        assertThat(internalReplicas()).isEqualTo(3);
    }

    @Test
    void nextActiveControllerRaisesWhatIsLeft() {
        createWithOneReplica("__consumer_offsets");
        lead();
        runForSeconds(15);
        assertThat(internalReplicas()).isEqualTo(3);
    }

    @Test
    void factorThatOneBrokerSetsIsNotRaised() {
        defaultsOfLast = List.of("__transaction_state");
        createWithOneReplica("__consumer_offsets");
        lastBrokerJoins();
        runForSeconds(5);
        assertThat(internalReplicas()).isEqualTo(1);
        assertThat(told).containsOnlyNulls();
    }

    @Test
    void factorThatTheControllerSetsIsNotRaised() {
        assertThat(BalanceSettings
                .of(NodeConfigs.of("offsets.topic.replication.factor=1"), controllers.committed())
                .raisable()).containsExactly("__share_group_state", "__transaction_state");
    }

    @Test
    void factorThatAnOperatorLowersStaysWhileTheBrokersDo() {
        createWithOneReplica("__consumer_offsets");
        enable(false);
        runForSeconds(400);
        assertThat(internalReplicas()).isEqualTo(1);
    }

    @Test
    void cordonedBrokersGetNoReplicasOfInternalTopics() {
        for (String id : List.of("1", "2"))
            write(List.of(Events.config(ConfigResourceType.BROKER, id, Map.of("cordoned.log.dirs", "*"))));
        createWithOneReplica("__consumer_offsets");
        lastBrokerJoins();
        assertThat(internalReplicas()).isEqualTo(2);
    }

    @Test
    void raiseDoesNotWaitForTheNextCheckOfTheBalance() {
        enable(true);
        runForSeconds(5);
        cancelAll();
        runForSeconds(5);
        createWithOneReplica("__consumer_offsets");
        lastBrokerJoins();
        assertThat(internalReplicas()).isEqualTo(3);
    }
}
