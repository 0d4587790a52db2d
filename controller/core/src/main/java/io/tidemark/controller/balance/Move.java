package io.tidemark.controller.balance;

import java.util.List;
import org.apache.kafka.common.TopicIdPartition;

/**
 * A partition that gets other replicas, or another order of them.
 *
 * @param from its replicas before, the preferred leader first
 * @param to its replicas afterwards
 * @param bytes the size of one replica
 * @param why what the move is for
 */
record Move(TopicIdPartition partition, List<Integer> from, List<Integer> to, long bytes, String why) {
    /** A partition of so many bytes is a large one: about what a follower fetches of it at once. */
    private static final long LARGE_BYTES = 1L << 20;

    Move {
        from = List.copyOf(from);
        to = List.copyOf(to);
    }

    /** Returns the brokers that it is copied to. */
    List<Integer> added() {
        return to.stream().filter(each -> !from.contains(each)).toList();
    }

    boolean isCopy() {
        return !from.containsAll(to);
    }

    boolean isLarge() {
        return isCopy() && bytes >= LARGE_BYTES;
    }

    @Override
    public String toString() {
        return partition.topic() + "-" + partition.partition();
    }
}
