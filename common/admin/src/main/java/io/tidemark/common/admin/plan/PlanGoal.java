package io.tidemark.common.admin.plan;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.balance.BalanceBroker;
import io.tidemark.common.balance.BalanceInput;
import io.tidemark.common.balance.BalancePartition;
import io.tidemark.common.balance.BalancePlan;
import io.tidemark.common.balance.BalancePlanner;
import io.tidemark.common.balance.BrokerRole;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a plan is to achieve.
 *
 * @param topics the topics whose replicas may move; empty for all
 * @param receivers the brokers that may get replicas; all of them are running
 * @param leaving the brokers that must not keep any replica
 * @param replacement the broker that gets each replica of a leaving one, unless it has one of that partition already
 * @param factor the new replication factor; empty to keep each partition's own
 * @param isEven whether replicas also move to spread them evenly over the receivers and their racks
 */
public record PlanGoal(Set<String> topics, Set<Integer> receivers, Set<Integer> leaving,
        OptionalInt replacement,
        OptionalInt factor, boolean isEven) {
    /** Spreads all replicas evenly over some brokers; the others keep none. */
    public static PlanGoal spreadOver(ReplicaLayout layout, Set<Integer> brokers) {
        Set<Integer> leaving = new TreeSet<>(layout.brokerIds());
        leaving.removeAll(brokers);
        return new PlanGoal(Set.of(), brokers, leaving, OptionalInt.empty(), OptionalInt.empty(), true);
    }

    /** Spreads replicas evenly over the running brokers; the others keep what they have, since they may come back. */
    public static PlanGoal spreadOverAll(ReplicaLayout layout) {
        return new PlanGoal(Set.of(), layout.receivers(), Set.of(), OptionalInt.empty(), OptionalInt.empty(),
                true);
    }

    /** Moves all replicas away from some brokers, and no others. */
    public static PlanGoal without(ReplicaLayout layout, Set<Integer> leaving) {
        Set<Integer> receivers = new TreeSet<>(layout.receivers());
        receivers.removeAll(leaving);
        return new PlanGoal(Set.of(), receivers, leaving, OptionalInt.empty(), OptionalInt.empty(), false);
    }

    /** Moves the replicas of one broker to another. */
    public static PlanGoal replace(ReplicaLayout layout, int old, int replacement) {
        Set<Integer> receivers = new TreeSet<>(without(layout, Set.of(old)).receivers);
        receivers.add(replacement);
        return new PlanGoal(Set.of(), receivers, Set.of(old), OptionalInt.of(replacement),
                OptionalInt.empty(), false);
    }

    /** The same with a new replication factor. */
    public PlanGoal withFactor(int replicas) {
        return new PlanGoal(topics, receivers, leaving, replacement, OptionalInt.of(replicas), isEven);
    }

    /** The same for the replicas of some topics. */
    public PlanGoal forTopics(Set<String> some) {
        return new PlanGoal(some, receivers, leaving, replacement, factor, isEven);
    }

    /**
     * Plans the reassignment, ordered by topic and partition.
     *
     * @throws CommandException if the receivers cannot hold the replicas
     */
    public ReassignmentPlan plan(ReplicaLayout layout) throws CommandException {
        List<BalanceBroker> brokers = new ArrayList<>();
        for (int id : layout.brokerIds()) {
            LayoutBroker broker = layout.broker(id);
            brokers.add(
                    new BalanceBroker(id, broker == null ? null : broker.rack(), role(id), Long.MAX_VALUE));
        }
        List<BalancePartition> partitions = new ArrayList<>();
        for (LayoutPartition each : layout.partitions()) {
            boolean isMovable = topics.isEmpty() || topics.contains(each.id().topic());
            if (isMovable)
                requireReceivers(each);
            partitions.add(new BalancePartition(each.id().topic(), each.id().partition(), each.replicas(),
                    each.bytes(), 0, isMovable));
        }
        BalancePlan plan = BalancePlanner.reassign(new BalanceInput(brokers, partitions), factor, replacement,
                isEven);
        return new ReassignmentPlan(plan.moves().stream().map(PlannedMove::of)
                .sorted(Comparator.comparing(PlannedMove::partition, TopicPartitions.BY_NAME)).toList());
    }

    private BrokerRole role(int broker) {
        if (leaving.contains(broker))
            return BrokerRole.DRAINED;
        return receivers.contains(broker) ? BrokerRole.ACTIVE : BrokerRole.DOWN;
    }

    private void requireReceivers(LayoutPartition partition) throws CommandException {
        int needed = factor.orElse(partition.replicas().size());
        long kept = partition.replicas().stream().filter(each -> role(each) == BrokerRole.DOWN).count();
        if (needed > receivers.size() + kept)
            throw new CommandException(
                    "%s needs %d replicas, and only %s may hold them; start or allow another broker, or choose fewer replicas"
                            .formatted(partition.id(), needed,
                                    ConsoleText.count(receivers.size(), "running broker")));
    }
}
