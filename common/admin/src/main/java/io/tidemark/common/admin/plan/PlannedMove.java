package io.tidemark.common.admin.plan;

import io.tidemark.common.balance.BalanceMove;
import io.tidemark.common.balance.BalancePartition;
import io.tidemark.common.balance.ReplicaMove;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** A move of a plan that an operator carries out. */
public record PlannedMove(TopicPartition partition, List<Integer> from, List<Integer> to,
        long bytes) implements ReplicaMove {
    public PlannedMove {
        from = List.copyOf(from);
        to = List.copyOf(to);
    }

    public static PlannedMove of(BalanceMove move) {
        BalancePartition current = move.partition();
        return new PlannedMove(new TopicPartition(current.topic(), current.number()), current.replicas(),
                move.replicas(), current.bytes());
    }

    /** The brokers that lose their replica. */
    public List<Integer> removing() {
        return from.stream().filter(each -> !to.contains(each)).toList();
    }
}
