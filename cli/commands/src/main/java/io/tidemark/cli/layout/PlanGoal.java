package io.tidemark.cli.layout;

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
        return new PlanGoal(Set.of(), layout.running(), Set.of(), OptionalInt.empty(), OptionalInt.empty(),
                true);
    }

    /** Moves all replicas away from some brokers, and no others. */
    public static PlanGoal without(ReplicaLayout layout, Set<Integer> leaving) {
        Set<Integer> receivers = new TreeSet<>(layout.running());
        receivers.removeAll(leaving);
        return new PlanGoal(Set.of(), receivers, leaving, OptionalInt.empty(), OptionalInt.empty(), false);
    }

    /** Moves the replicas of one broker to another. */
    public static PlanGoal replace(ReplicaLayout layout, int old, int replacement) {
        PlanGoal without = without(layout, Set.of(old));
        return new PlanGoal(Set.of(), without.receivers, without.leaving, OptionalInt.of(replacement),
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

    boolean mayMove(String topic) {
        return topics.isEmpty() || topics.contains(topic);
    }
}
