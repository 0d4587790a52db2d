package io.tidemark.cli.reassign;

import io.tidemark.common.admin.plan.PlannedMove;
import io.tidemark.common.admin.text.BrokerIdList;
import io.tidemark.common.balance.MoveExecutor;
import io.tidemark.common.balance.MoveExecutor.State;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** Follows the moves of a plan by the responses of brokers. */
final class PlanProgress {
    /**
     * After how many observations in a row a move that is neither listed nor in sync has ended: it was cancelled, or a
     * new replica has left the ISR again. A broker may answer from metadata that do not have the reassignment yet.
     */
    static final int ABSENCES = 8;

    private final MoveExecutor<PlannedMove> moves;
    private final Map<TopicPartition, Integer> absences = new HashMap<>();
    private final List<PlannedMove> cancelled = new ArrayList<>();

    /**
     * Creates the progress of a plan.
     *
     * @param underWay moves that have been started already
     * @param limit how many partitions are copied at once
     * @param largeLimit how many of them may be large ones
     */
    PlanProgress(Collection<PlannedMove> planned, Collection<PlannedMove> underWay, int limit,
            int largeLimit) {
        moves = new MoveExecutor<>(limit, largeLimit);
        moves.plan(planned);
        underWay.forEach(moves::adopt);
    }

    MoveExecutor<PlannedMove> moves() {
        return moves;
    }

    /**
     * Updates the moves under way.
     *
     * @param reassigning the partitions that are being reassigned
     * @param partitions the partitions as they were described afterwards; without those that were deleted
     */
    void observe(Set<TopicPartition> reassigning, Map<TopicPartition, TopicPartitionInfo> partitions) {
        List<PlannedMove> replaced = moves.observe(move -> {
            TopicPartitionInfo partition = partitions.get(move.partition());
            if (partition == null)
                return State.ABANDONED;
            if (isDone(move, partition))
                return State.DONE;
            if (reassigning.contains(move.partition()))
                absences.remove(move.partition());
            else if (absences.merge(move.partition(), 1, Integer::sum) >= ABSENCES)
                return hasNewReplicas(move, partition) ? State.DONE : State.REPLACED;
            return State.UNDER_WAY;
        }).replaced();
        cancelled.addAll(replaced);
        // The operator wants the plan to end, and a cancellation has also removed the throttle.
        if (!replaced.isEmpty())
            cancelled.addAll(moves.dropWaiting());
    }

    /** Whether a partition has its new replicas, and those that were added are in sync. */
    private static boolean isDone(PlannedMove move, TopicPartitionInfo partition) {
        return hasNewReplicas(move, partition) && BrokerIdList.of(partition.isr()).containsAll(move.adding());
    }

    private static boolean hasNewReplicas(PlannedMove move, TopicPartitionInfo partition) {
        return BrokerIdList.of(partition.replicas()).equals(move.to());
    }

    /** The moves that somebody else has cancelled or replaced, and those that did not start because of that. */
    List<PlannedMove> cancelled() {
        return List.copyOf(cancelled);
    }
}
