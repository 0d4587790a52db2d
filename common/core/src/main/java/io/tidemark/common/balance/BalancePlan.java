package io.tidemark.common.balance;

import java.util.List;

/**
 * How to balance a cluster.
 *
 * @param moves what changes, in the order in which it was decided
 * @param before the brokers as they are, ordered by id
 * @param after the brokers when all has moved
 * @param obstacles a sentence for each partition that cannot leave a drained broker
 */
public record BalancePlan(List<BalanceMove> moves, List<BrokerShare> before, List<BrokerShare> after,
        List<String> obstacles) {
    public BalancePlan {
        moves = List.copyOf(moves);
        before = List.copyOf(before);
        after = List.copyOf(after);
        obstacles = List.copyOf(obstacles);
    }

    public long bytesToCopy() {
        return moves.stream().mapToLong(BalanceMove::bytesToCopy).sum();
    }
}
