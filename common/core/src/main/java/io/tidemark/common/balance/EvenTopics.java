package io.tidemark.common.balance;

import java.util.List;
import java.util.function.IntPredicate;

/**
 * Evens out the replicas and preferred leaders of each topic ({@link TopicShares}), whatever their sizes and load. Each
 * step lowers the same sum of squares, so it ends.
 */
final class EvenTopics {
    /** A rule for moving a replica from one broker to another. */
    private interface Rule {
        boolean allows(int partition, int from, int to);
    }

    private static final int NONE = -1;

    private final BalanceDraft draft;
    private final BrokerTable brokers;

    EvenTopics(BalanceDraft draft) {
        this.draft = draft;
        brokers = draft.brokers();
    }

    /**
     * Moves replicas, the smallest first. The first rules find the fewest moves; the last one finds those that racks
     * have kept the others from.
     */
    void moveReplicas(TopicShares replicas) {
        for (Rule rule : List.<Rule>of(replicas::isNeededForTopic, replicas::isNeededForTotal,
                replicas::isImprovedBy))
            repeat(partition -> moveReplicas(partition, replicas, rule));
    }

    /** Changes the order of the replicas of some partitions, which copies nothing. */
    void moveLeaders(IntPredicate mayChange) {
        TopicShares leaders = new TopicShares(draft);
        for (int each = 0; each < draft.size(); each++) leaders.add(each, draft.replicas(each)[0], 1);
        repeat(partition -> mayChange.test(partition) && moveLeader(partition, leaders));
    }

    /** Applies a step to all movable partitions, until it changes none. */
    private void repeat(IntPredicate step) {
        boolean hasChanged = true;
        while (hasChanged) {
            hasChanged = false;
            for (int each = 0; each < draft.size(); each++)
                hasChanged |= draft.partition(each).isMovable() && step.test(each);
        }
    }

    private boolean moveReplicas(int partition, TopicShares replicas, Rule rule) {
        boolean hasMoved = false;
        for (int from : draft.replicas(partition).clone()) {
            if (!brokers.isActive(from))
                continue;
            int to = draft.receiver(partition, from, replicas, each -> rule.allows(partition, from, each));
            if (to == NONE || draft.neighbours(partition, from, to) > draft.neighbours(partition, from, from))
                continue;
            draft.move(partition, from, to, MoveReason.of(BalanceGoal.REPLICAS, brokers.id(from)));
            replicas.move(partition, from, to);
            hasMoved = true;
        }
        return hasMoved;
    }

    private boolean moveLeader(int partition, TopicShares leaders) {
        int leader = draft.replicas(partition)[0];
        int found = leader;
        for (int each : draft.replicas(partition)) {
            if (brokers.isActive(each) && leaders.isImprovedBy(partition, leader, each)
                    && leaders.compare(partition, each, found) < 0)
                found = each;
        }
        if (found == leader)
            return false;
        draft.lead(partition, found, MoveReason.of(BalanceGoal.LEADERS, brokers.id(leader)));
        leaders.move(partition, leader, found);
        return true;
    }
}
