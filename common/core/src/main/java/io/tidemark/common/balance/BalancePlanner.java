package io.tidemark.common.balance;

import java.util.List;

/**
 * Plans how to balance a cluster. The goals, in this order:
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
        List<String> obstacles = new RequiredMoves(draft).run();
        if (draft.brokers().active() > 1) {
            new EvenReplicas(draft).run();
            draft.restoreOrder();
            new EvenLeaders(draft).run();
        }
        return new BalancePlan(draft.moves(), before, draft.shares(), obstacles);
    }
}
