package io.tidemark.common.admin.plan;

import io.tidemark.common.balance.BalanceMove;
import io.tidemark.common.balance.BalancePartition;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/**
 * A partition whose replicas are to change.
 *
 * @param from the current replicas, the preferred leader first
 * @param to the new ones
 * @param bytes the size of one replica
 */
public record PlannedMove(TopicPartition partition, List<Integer> from, List<Integer> to, long bytes) {
    public PlannedMove {
        from = List.copyOf(from);
        to = List.copyOf(to);
    }

    public static PlannedMove of(BalanceMove move) {
        BalancePartition current = move.partition();
        return new PlannedMove(new TopicPartition(current.topic(), current.number()), current.replicas(),
                move.replicas(), current.bytes());
    }

    /** The brokers that get a replica. */
    public List<Integer> adding() {
        return to.stream().filter(each -> !from.contains(each)).toList();
    }

    /** The brokers that lose their replica. */
    public List<Integer> removing() {
        return from.stream().filter(each -> !to.contains(each)).toList();
    }

    /** How many bytes are copied. A new order or fewer replicas need no copying. */
    public long bytesToCopy() {
        return bytes * adding().size();
    }
}
