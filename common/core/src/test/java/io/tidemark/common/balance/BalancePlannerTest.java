package io.tidemark.common.balance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BalancePlannerTest {
    private static final int SEEDS = 150;
    private static final long GIGABYTE = 1_000_000_000;

    /** The largest deviation of an active broker from the mean, as a part of it. */
    private static double deviation(BalanceInput input, List<BrokerShare> shares,
            ToLongFunction<BrokerShare> value) {
        Set<Integer> active = active(input);
        List<BrokerShare> counted = shares.stream().filter(each -> active.contains(each.broker())).toList();
        double mean = counted.stream().mapToLong(value).average().orElseThrow();
        return counted.stream().mapToDouble(each -> Math.abs(value.applyAsLong(each) - mean)).max()
                .orElseThrow() / Math.max(1, mean);
    }

    private static Set<Integer> active(BalanceInput input) {
        return with(input, BrokerRole.ACTIVE);
    }

    private static Set<Integer> with(BalanceInput input, BrokerRole role) {
        return input.brokers().stream().filter(each -> each.role() == role).map(BalanceBroker::id)
                .collect(Collectors.toSet());
    }

    /** The input that a plan leads to. */
    private static BalanceInput after(BalanceInput input, BalancePlan plan) {
        Map<BalancePartition, List<Integer>> moved = new HashMap<>();
        plan.moves().forEach(each -> moved.put(each.partition(), each.replicas()));
        return new BalanceInput(input.brokers(), input.partitions().stream()
                .map(each -> new BalancePartition(each.topic(), each.number(),
                        moved.getOrDefault(each, each.replicas()), each.bytes(), each.bytesPerSecond(),
                        each.isMovable()))
                .toList());
    }

    /** Three filled brokers and an empty one, with partitions from nearly nothing to a gigabyte. */
    private static BalanceInput withNewBroker(BrokerRole roleOfThird, long roomOfFourth) {
        List<BalanceBroker> brokers = List.of(
                new BalanceBroker(1, null, BrokerRole.ACTIVE, Long.MAX_VALUE),
                new BalanceBroker(2, null, BrokerRole.ACTIVE, Long.MAX_VALUE),
                new BalanceBroker(3, null, roleOfThird, Long.MAX_VALUE),
                new BalanceBroker(4, null, BrokerRole.ACTIVE, roomOfFourth));
        List<BalancePartition> partitions = new ArrayList<>();
        for (int i = 0; i < 300; i++)
            partitions.add(new BalancePartition("orders", i,
                    List.of(1 + i % 3, 1 + (i + 1) % 3, 1 + (i + 2) % 3),
                    GIGABYTE * i * i / 90_000, 0, true));
        return new BalanceInput(brokers, partitions);
    }

    @Test
    void aNewBrokerGetsItsShareOfEverything() {
        BalanceInput input = withNewBroker(BrokerRole.ACTIVE, Long.MAX_VALUE);
        BalancePlan plan = BalancePlanner.plan(input);
        assertThat(deviation(input, plan.after(), BrokerShare::replicas)).isLessThan(0.06);
        assertThat(deviation(input, plan.after(), BrokerShare::bytes)).isLessThan(0.06);
        assertThat(deviation(input, plan.after(), BrokerShare::leaders)).isLessThan(0.06);
        long bytes = plan.before().stream().mapToLong(BrokerShare::bytes).sum();
        assertThat(plan.bytesToCopy()).isBetween(bytes / 5, bytes / 4 * 21 / 20);
        assertThat(plan.moves().getFirst().reason().text())
                .isEqualTo("to even out replicas: broker 4 has 100 % fewer than the mean");
    }

    @Test
    void aDrainedBrokerKeepsNothing() {
        BalancePlan plan = BalancePlanner.plan(withNewBroker(BrokerRole.DRAINED, Long.MAX_VALUE));
        assertThat(plan.obstacles()).isEmpty();
        assertThat(plan.after().get(2)).isEqualTo(new BrokerShare(3, 0, 0, 0, 0));
        assertThat(plan.moves()).hasSize(300)
                .allSatisfy(each -> assertThat(each.reason().text()).isEqualTo("broker 3 is drained"));
    }

    @Test
    void aDiskIsNotFilledBeyondItsRoom() {
        BalancePlan plan = BalancePlanner.plan(withNewBroker(BrokerRole.DRAINED, 5 * GIGABYTE));
        assertThat(plan.after().getLast().bytes()).isLessThanOrEqualTo(5 * GIGABYTE);
        assertThat(plan.obstacles()).isNotEmpty();
        assertThat(plan.obstacles().getFirst())
                .matches("orders-\\d+ stays on broker 3: no other broker has room for its \\d+ bytes");
    }

    @Test
    void aBrokerThatTheReplicasNeedCannotBeDrained() {
        BalancePlan plan = BalancePlanner.plan(new BalanceInput(
                List.of(new BalanceBroker(1, null, BrokerRole.ACTIVE, Long.MAX_VALUE),
                        new BalanceBroker(2, null, BrokerRole.DRAINED, Long.MAX_VALUE)),
                List.of(new BalancePartition("orders", 0, List.of(1, 2), 100, 0, true))));
        assertThat(plan.moves()).isEmpty();
        assertThat(plan.obstacles()).containsExactly(
                "orders-0 stays on broker 2: it has 2 replicas, and too few brokers are left for them");
    }

    @Test
    void eachPlanIsValid() {
        for (int seed = 0; seed < SEEDS; seed++) {
            BalanceInput input = new RandomClusters(seed).next();
            BalancePlan plan = BalancePlanner.plan(input);
            Set<Integer> active = active(input);
            for (BalanceMove each : plan.moves()) {
                List<Integer> old = each.partition().replicas();
                assertThat(each.partition().isMovable()).isTrue();
                assertThat(new HashSet<>(each.replicas())).as("seed " + seed).hasSameSizeAs(old);
                assertThat(each.replicas()).isNotEqualTo(old)
                        .allMatch(id -> active.contains(id) || old.contains(id));
                assertThat(each.replicas()).containsAll(
                        old.stream().filter(with(input, BrokerRole.DOWN)::contains).toList());
            }
            if (plan.obstacles().isEmpty())
                assertThat(plan.after()).filteredOn(
                        each -> with(input, BrokerRole.DRAINED).contains(each.broker()))
                        .allMatch(each -> each.replicas() == 0);
        }
    }

    @Test
    void aRackNeverGetsMoreReplicasThanNecessary() {
        for (int seed = 0; seed < SEEDS; seed++) {
            BalanceInput input = new RandomClusters(seed).next();
            BalanceInput after = after(input, BalancePlanner.plan(input));
            BrokerTable brokers = new BrokerTable(input);
            for (int i = 0; i < input.partitions().size(); i++) {
                List<Integer> old = input.partitions().get(i).replicas();
                int most = Math.max(brokers.mostInOneRack(old.size()), mostInRack(brokers, old));
                assertThat(mostInRack(brokers, after.partitions().get(i).replicas())).as("seed " + seed)
                        .isLessThanOrEqualTo(most);
            }
        }
    }

    private static int mostInRack(BrokerTable brokers, List<Integer> replicas) {
        Map<Integer, Integer> counts = new HashMap<>();
        for (int broker : brokers.numbersOf(replicas))
            counts.merge(brokers.rack(broker), 1, Integer::sum);
        return counts.values().stream().mapToInt(Integer::intValue).max().orElseThrow();
    }

    @Test
    void aSecondPlanIsEmpty() {
        for (int seed = 0; seed < SEEDS; seed++) {
            BalanceInput input = new RandomClusters(seed).next();
            assertThat(BalancePlanner.plan(after(input, BalancePlanner.plan(input))).moves())
                    .as("seed " + seed).isEmpty();
        }
    }

    @Test
    void noShareBecomesLessEvenThanNecessary() {
        for (int seed = 0; seed < SEEDS; seed++) {
            BalanceInput input = new RandomClusters(seed).next();
            BalancePlan plan = BalancePlanner.plan(input);
            if (plan.moves().stream()
                    .anyMatch(each -> each.reason().goal().compareTo(BalanceGoal.RACKS) <= 0))
                continue;
            for (ToLongFunction<BrokerShare> value : List.<ToLongFunction<BrokerShare>>of(
                    BrokerShare::replicas, BrokerShare::bytes)) {
                double mean = plan.after().stream().filter(each -> active(input).contains(each.broker()))
                        .mapToLong(value).average().orElseThrow();
                double needed = Math.max(Evenness.TOLERANCE, mean < GIGABYTE ? 1 / mean : 0);
                assertThat(deviation(input, plan.after(), value)).as("seed " + seed)
                        .isLessThanOrEqualTo(Math.max(needed, deviation(input, plan.before(), value)) + 1e-9);
            }
        }
    }

    /** What the brokers lack has to be copied in any case; exchanges and racks may cost as much again. */
    @Test
    void littleMoreIsCopiedThanWhatBrokersLack() {
        for (int seed = 0; seed < SEEDS; seed++) {
            BalanceInput input = new RandomClusters(seed).next();
            BalancePlan plan = BalancePlanner.plan(input);
            if (plan.moves().stream()
                    .anyMatch(each -> each.reason().goal().compareTo(BalanceGoal.RACKS) <= 0))
                continue;
            double lacking = lack(input, plan.before(), BrokerShare::bytes);
            double replicas = lack(input, plan.before(), BrokerShare::replicas);
            double meanSize = input.partitions().stream().mapToLong(BalancePartition::bytes).average()
                    .orElseThrow();
            assertThat((double) plan.bytesToCopy()).as("seed " + seed)
                    .isLessThanOrEqualTo(2 * (lacking + replicas * meanSize));
        }
    }

    private static double lack(BalanceInput input, List<BrokerShare> shares,
            ToLongFunction<BrokerShare> value) {
        Set<Integer> active = active(input);
        List<BrokerShare> counted = shares.stream().filter(each -> active.contains(each.broker())).toList();
        double mean = counted.stream().mapToLong(value).average().orElseThrow();
        return counted.stream().mapToDouble(each -> Math.max(0, mean - value.applyAsLong(each))).sum();
    }

    @Test
    void aLargeClusterIsPlannedInSeconds() {
        BalanceInput input = new RandomClusters(1).large(200, 188, 100_000);
        long started = System.currentTimeMillis();
        BalancePlan plan = BalancePlanner.plan(input);
        assertThat(System.currentTimeMillis() - started).isLessThan(60_000);
        assertThat(deviation(input, plan.after(), BrokerShare::replicas))
                .isLessThanOrEqualTo(Evenness.TOLERANCE);
        assertThat(deviation(input, plan.after(), BrokerShare::bytes))
                .isLessThanOrEqualTo(Evenness.TOLERANCE);
        assertThat(deviation(input, plan.after(), BrokerShare::leaders))
                .isLessThanOrEqualTo(Evenness.TOLERANCE);
    }

    @Test
    void raisedTopicGetsPreferredLeadersOnTheNewBrokers() {
        BalanceInput input = new BalanceInput(
                IntStream.range(0, 3)
                        .mapToObj(id -> new BalanceBroker(id, null, BrokerRole.ACTIVE, Long.MAX_VALUE))
                        .toList(),
                IntStream.range(0, 6)
                        .mapToObj(each -> new BalancePartition("t", each, List.of(0), 0, 0, true)).toList());
        assertThat(BalancePlanner.raise(input, _ -> 3).moves())
                .map(each -> each.replicas().getFirst())
                .containsExactlyInAnyOrder(0, 0, 1, 1, 2, 2);
    }
}
