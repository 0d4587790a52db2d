package io.tidemark.common.balance;

import java.util.List;

/**
 * A partition that gets other replicas, or another order of them.
 *
 * @param partition the partition as it is
 * @param replicas the new replicas, the preferred leader first
 */
public record BalanceMove(BalancePartition partition, List<Integer> replicas, MoveReason reason) {
    public BalanceMove {
        replicas = List.copyOf(replicas);
    }

    /** How many bytes are copied; none if only the order changes. */
    public long bytesToCopy() {
        return partition.bytes()
                * replicas.stream().filter(each -> !partition.replicas().contains(each)).count();
    }
}
