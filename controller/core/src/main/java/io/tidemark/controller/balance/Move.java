package io.tidemark.controller.balance;

import io.tidemark.common.balance.ReplicaMove;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;

/**
 * A move of the automatic balance.
 *
 * @param why what the move is for
 */
record Move(TopicIdPartition partition, List<Integer> from, List<Integer> to, long bytes,
        String why) implements ReplicaMove {
    Move {
        from = List.copyOf(from);
        to = List.copyOf(to);
    }

    @Override
    public String toString() {
        return partition.topic() + "-" + partition.partition();
    }
}
