package io.tidemark.common.balance;

import java.util.List;

/** A partition that gets other replicas, or another order of them. */
public interface ReplicaMove {
    /** The current replicas, the preferred leader first. */
    List<Integer> from();

    /** The new replicas, the preferred leader first. */
    List<Integer> to();

    /** The size of one replica. */
    long bytes();

    /** The brokers that get a replica. */
    default List<Integer> adding() {
        return to().stream().filter(each -> !from().contains(each)).toList();
    }

    /** Whether records are copied. A new order or fewer replicas need no copying. */
    default boolean isCopy() {
        return !from().containsAll(to());
    }

    default long bytesToCopy() {
        return bytes() * adding().size();
    }
}
