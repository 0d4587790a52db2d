package io.tidemark.common.balance;

import java.util.List;
import java.util.OptionalInt;
import java.util.function.ToIntFunction;

/**
 * Plans where replicas are to be. The goals of {@link #plan}, in this order:
 *
 * <ol>
 *   <li>A drained broker keeps no replica.
 *   <li>No rack has more replicas of a partition than necessary, as for new partitions.
 *   <li>The active brokers have even shares of replicas, bytes, and load.
 *   <li>They are the preferred leaders of evenly many partitions.
 * </ol>
 *
 * <p>A share is even within {@link Evenness#TOLERANCE} of the mean. Few large partitions can make that impossible; then
 * the plan comes as near as it can. Brokers that are down keep their replicas.
 */
public final class BalancePlanner {
    private BalancePlanner() {}

    /** Makes a plan; an empty one if the cluster is even. */
    public static BalancePlan plan(BalanceInput input) {
        BalanceDraft draft = new BalanceDraft(input);
        List<BrokerShare> before = draft.shares();
        RequiredMoves required = new RequiredMoves(draft, new SizeShares(draft));
        List<String> obstacles = required.run(OptionalInt.empty(), OptionalInt.empty());
        required.spreadOverRacks();
        if (draft.brokers().active() > 1) {
            new EvenReplicas(draft).run();
            draft.restoreOrder();
            new EvenLeaders(draft).run();
        }
        return new BalancePlan(draft.moves(), before, draft.shares(), obstacles);
    }

    /**
     * Plans a change that an operator asks for. Its shares are the numbers of replicas of each topic, and have no
     * tolerance.
     *
     * @param factor the new replication factor of the movable partitions, for which the brokers must suffice
     * @param replacement the broker that gets the replicas of drained ones, in the same positions
     * @param isEven whether other replicas also move until racks and shares are even, with as few moves as that takes
     */
    public static BalancePlan reassign(BalanceInput input, OptionalInt factor, OptionalInt replacement,
            boolean isEven) {
        BalanceDraft draft = new BalanceDraft(input);
        List<BrokerShare> before = draft.shares();
        TopicShares shares = new TopicShares(draft);
        RequiredMoves required = new RequiredMoves(draft, shares);
        List<String> obstacles = required.run(factor, replacement);
        EvenTopics even = new EvenTopics(draft);
        if (isEven) {
            required.spreadOverRacks();
            even.moveReplicas(shares);
        }
        if (replacement.isEmpty())
            even.moveLeaders(partition -> isEven || draft.isChanged(partition));
        return new BalancePlan(draft.moves(), before, draft.shares(), obstacles);
    }

    /** Plans further replicas for the partitions that have fewer than their factor, and spreads their leaders. */
    public static BalancePlan raise(BalanceInput input, ToIntFunction<BalancePartition> factors) {
        BalanceDraft draft = new BalanceDraft(input);
        List<BrokerShare> before = draft.shares();
        new RequiredMoves(draft, new TopicShares(draft)).raise(factors);
        new EvenTopics(draft).moveLeaders(draft::isChanged);
        return new BalancePlan(draft.moves(), before, draft.shares(), List.of());
    }
}
