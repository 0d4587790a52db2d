package io.tidemark.common.admin.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.plan.ReassignmentPlan.BrokerChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlanGoalTest {
    private static final int SEEDS = 500;

    /** The layout after a plan was carried out. */
    private static ReplicaLayout after(ReplicaLayout layout, ReassignmentPlan plan) {
        Map<TopicPartition, List<Integer>> planned = new HashMap<>();
        plan.moves().forEach(each -> planned.put(each.partition(), each.to()));
        return new ReplicaLayout(layout.brokers(),
                layout.partitions().stream().map(each -> new LayoutPartition(
                        each.id(), planned.getOrDefault(each.id(), each.replicas()), each.bytes())).toList());
    }

    private static LayoutPartition partition(String topic, int partition, long bytes, Integer... replicas) {
        return new LayoutPartition(new TopicPartition(topic, partition), List.of(replicas), bytes);
    }

    private static List<LayoutBroker> brokers(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(id -> new LayoutBroker(id, null, true)).toList();
    }

    private static int racks(ReplicaLayout layout, List<Integer> replicas) {
        Set<Object> racks = new HashSet<>();
        for (int id : replicas) {
            LayoutBroker broker = layout.broker(id);
            racks.add(broker == null || broker.rack() == null ? id : broker.rack());
        }
        return racks.size();
    }

    @Test
    void anEvenPlanKeepsFactorsAndRacksAndItsResultNeedsNoPlan() throws Exception {
        for (long seed = 0; seed < SEEDS; seed++) {
            ReplicaLayout layout = new RandomLayouts(seed).next();
            PlanGoal goal = PlanGoal.spreadOverAll(layout);
            ReassignmentPlan plan = goal.plan(layout);
            assertThat(goal.plan(layout)).as("seed " + seed).isEqualTo(plan);
            for (PlannedMove move : plan.moves()) {
                assertThat(move.to()).as("seed " + seed).doesNotHaveDuplicates().hasSameSizeAs(move.from())
                        .isNotEqualTo(move.from());
                assertThat(layout.running()).as("seed " + seed).containsAll(move.adding());
                assertThat(racks(layout, move.to())).as("seed " + seed + ": " + move)
                        .isGreaterThanOrEqualTo(racks(layout, move.from()));
            }
            assertThat(goal.plan(after(layout, plan)).moves()).as("seed " + seed).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void planCountsThePartitionsThatShareARackWhileAnotherIsDown(boolean isRunning) throws Exception {
        ReplicaLayout layout = new ReplicaLayout(
                List.of(new LayoutBroker(1, "a", true), new LayoutBroker(2, "a", true),
                        new LayoutBroker(3, "b", true), new LayoutBroker(4, "c", isRunning)),
                List.of(partition("t", 0, 0, 1), partition("t", 1, 0, 3)));
        assertThat(PlanGoal.spreadOverAll(layout).withFactor(3).plan(layout).countSharingARack(layout))
                .isEqualTo(isRunning ? 0 : 2);
    }

    @Test
    void withoutRacksTheSharesOfEachTopicAndInTotalAreEven() throws Exception {
        for (long seed = 0; seed < SEEDS; seed++) {
            ReplicaLayout random = new RandomLayouts(seed).next();
            ReplicaLayout layout = new ReplicaLayout(brokers(random.brokers().size()), random.partitions());
            ReassignmentPlan plan = PlanGoal.spreadOverAll(layout).plan(layout);
            Collection<BrokerChange> changes = plan.changes(layout);
            assertThat(changes.stream().mapToInt(BrokerChange::newReplicas).summaryStatistics())
                    .as("seed " + seed).matches(each -> each.getMax() - each.getMin() <= 2);
            int gained = changes.stream().mapToInt(BrokerChange::gained).sum();
            assertThat(changes.stream().mapToInt(BrokerChange::lost).sum()).isEqualTo(gained);
        }
    }

    @Test
    void awayFromABrokerOnlyItsReplicasMove() throws Exception {
        for (long seed = 0; seed < SEEDS; seed++) {
            ReplicaLayout random = new RandomLayouts(seed).next();
            ReplicaLayout layout = new ReplicaLayout(brokers(random.brokers().size() + 1),
                    random.partitions());
            ReassignmentPlan plan = PlanGoal.without(layout, Set.of(2)).plan(layout);
            assertThat(partitionsOn(after(layout, plan), 2)).as("seed " + seed).isEmpty();
            assertThat(plan.moves()).as("seed " + seed)
                    .allMatch(each -> each.removing().equals(List.of(2)) && each.adding().size() == 1)
                    .hasSameSizeAs(partitionsOn(layout, 2));
        }
    }

    @Test
    void aFourthBrokerGetsItsShareWithTheFewestMoves() throws Exception {
        List<LayoutPartition> partitions = new ArrayList<>();
        for (int i = 0; i < 40; i++)
            partitions.add(partition("orders", i, 1_000 + i, i % 3 + 1, (i + 1) % 3 + 1, (i + 2) % 3 + 1));
        ReplicaLayout layout = new ReplicaLayout(brokers(4), partitions);
        ReassignmentPlan plan = PlanGoal.spreadOver(layout, Set.of(1, 2, 3, 4)).plan(layout);
        assertThat(plan.changes(layout)).extracting(BrokerChange::newReplicas).containsExactly(30, 30, 30,
                30);
        assertThat(plan.changes(layout)).extracting(BrokerChange::newLeaders).containsExactly(10, 10, 10, 10);
        assertThat(plan.moves().stream().mapToInt(each -> each.adding().size()).sum()).isEqualTo(30);
        assertThat(plan.bytesToCopy()).as("the smallest ones").isEqualTo(30 * 1_000 + 29 * 30 / 2);
    }

    @Test
    void theReplacementGetsTheReplicasInTheirPlaces() throws Exception {
        ReplicaLayout layout = new ReplicaLayout(List.of(new LayoutBroker(1, null, true),
                new LayoutBroker(2, null, true), new LayoutBroker(3, null, false),
                new LayoutBroker(4, null, true)),
                List.of(partition("a", 0, 10, 3, 1), partition("a", 1, 10, 1, 3), partition("a", 2, 10, 1, 2),
                        partition("a", 3, 10, 4, 3)));
        ReassignmentPlan plan = PlanGoal.replace(layout, 3, 4).plan(layout);
        assertThat(plan.moves()).extracting(PlannedMove::to).containsExactly(List.of(4, 1), List.of(1, 4),
                List.of(4, 2));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void theReplicationFactorChangesForAll(int factor) throws Exception {
        for (long seed = 0; seed < SEEDS; seed++) {
            ReplicaLayout random = new RandomLayouts(seed).next();
            ReplicaLayout layout = new ReplicaLayout(brokers(random.brokers().size() + 1),
                    random.partitions());
            ReassignmentPlan plan = PlanGoal.without(layout, Set.of()).withFactor(factor).plan(layout);
            assertThat(after(layout, plan).partitions()).as("seed " + seed)
                    .allMatch(each -> Set.copyOf(each.replicas()).size() == factor);
            assertThat(plan.moves()).as("seed " + seed)
                    .allMatch(
                            each -> each.from().containsAll(each.to()) || each.to().containsAll(each.from()));
        }
    }

    @Test
    void tooFewBrokersAreNamedInOneSentence() {
        ReplicaLayout layout = new ReplicaLayout(brokers(3), List.of(partition("orders", 7, 1, 1, 2, 3)));
        assertThatThrownBy(() -> PlanGoal.without(layout, Set.of(3)).plan(layout))
                .isInstanceOf(CommandException.class)
                .hasMessageStartingWith(
                        "orders-7 needs 3 replicas, and only 2 running brokers may hold them; ");
    }

    @Test
    void aHundredThousandPartitionsTakeSeconds() {
        List<LayoutPartition> partitions = new ArrayList<>();
        for (int i = 0; i < 100_000; i++)
            partitions.add(
                    partition("topic-" + i % 1_000, i / 1_000, i * 31L % 10_007, i % 9 + 1, (i + 1) % 9 + 1,
                            (i + 2) % 9 + 1));
        ReplicaLayout layout = new ReplicaLayout(brokers(12), partitions);
        ReassignmentPlan plan = Assertions.assertTimeout(Duration.ofSeconds(20),
                () -> PlanGoal.spreadOverAll(layout).plan(layout));
        assertThat(plan.changes(layout)).extracting(BrokerChange::newReplicas).containsOnly(25_000);
    }

    @Test
    void otherTopicsStayOnALeavingBroker() throws Exception {
        ReplicaLayout layout = new ReplicaLayout(brokers(3),
                List.of(partition("a", 0, 1, 3, 1), partition("b", 0, 1, 1, 2, 3)));
        assertThat(PlanGoal.without(layout, Set.of(3)).forTopics(Set.of("a")).plan(layout).moves())
                .singleElement().satisfies(each -> assertThat(each.to()).containsExactlyInAnyOrder(1, 2));
    }

    @Test
    void aNewFactorUsesAsManyRacksAsPossible() throws Exception {
        List<LayoutBroker> brokers = IntStream.rangeClosed(1, 6)
                .mapToObj(id -> new LayoutBroker(id, "rack-" + id % 3, true)).toList();
        ReplicaLayout layout = new ReplicaLayout(brokers, List.of(partition("a", 0, 1, 1, 4, 2),
                partition("a", 1, 1, 3), partition("a", 2, 1, 1, 4, 2, 5, 3)));
        for (int factor : List.of(2, 4))
            assertThat(after(layout, PlanGoal.without(layout, Set.of()).withFactor(factor).plan(layout))
                    .partitions())
                    .allMatch(each -> racks(layout, each.replicas()) == Math.min(factor, 3));
    }

    private static List<LayoutPartition> partitionsOn(ReplicaLayout layout, int broker) {
        return layout.partitions().stream().filter(each -> each.replicas().contains(broker)).toList();
    }
}
