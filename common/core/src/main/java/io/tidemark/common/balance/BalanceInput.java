package io.tidemark.common.balance;

import java.util.List;

/** The brokers and partitions of a cluster. Partitions may name brokers that are not listed; these count as down. */
public record BalanceInput(List<BalanceBroker> brokers, List<BalancePartition> partitions) {
    public BalanceInput {
        brokers = List.copyOf(brokers);
        partitions = List.copyOf(partitions);
    }
}
