package io.tidemark.cli.reassign;

import io.tidemark.common.admin.plan.PlannedMove;
import io.tidemark.common.admin.text.BrokerIdList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Which moves of a plan wait, which are under way, and which have ended. Moves that copy nothing come first and do not
 * count for the limit.
 */
final class PlanProgress {
    /** The most moves under way that copy nothing. */
    static final int MAX_WITHOUT_COPY = 1_000;

    /**
     * After how many observations in a row a partition that is neither being reassigned nor done counts as cancelled. A
     * broker may answer from metadata that do not have the reassignment yet.
     */
    static final int ABSENCES = 8;

    /** A partition of so many bytes is a large one: about what a follower fetches of it at once. */
    static final long LARGE_BYTES = 1L << 20;

    private final int limit;
    private final int largeLimit;
    private final Deque<PlannedMove> waiting;
    private final Map<TopicPartition, PlannedMove> active = new LinkedHashMap<>();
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
        this.limit = limit;
        this.largeLimit = largeLimit;
        this.waiting = new ArrayDeque<>(planned.stream()
                .sorted(Comparator.comparing((PlannedMove each) -> isCopy(each))).toList());
        underWay.forEach(each -> active.put(each.partition(), each));
    }

    private static boolean isCopy(PlannedMove move) {
        return !move.adding().isEmpty();
    }

    private static boolean isLarge(PlannedMove move) {
        return isCopy(move) && move.bytes() >= LARGE_BYTES;
    }

    /** Takes the moves that may start now. */
    List<PlannedMove> start() {
        List<PlannedMove> started = new ArrayList<>();
        long copies = active.values().stream().filter(PlanProgress::isCopy).count();
        long large = active.values().stream().filter(PlanProgress::isLarge).count();
        while (!waiting.isEmpty()) {
            boolean isCopy = isCopy(waiting.getFirst());
            boolean isLarge = isLarge(waiting.getFirst());
            if (isCopy ? copies >= limit || (isLarge && large >= largeLimit)
                    : active.size() >= MAX_WITHOUT_COPY)
                break;
            PlannedMove next = waiting.removeFirst();
            active.put(next.partition(), next);
            started.add(next);
            copies += isCopy ? 1 : 0;
            large += isLarge ? 1 : 0;
        }
        return started;
    }

    /**
     * Updates the moves under way.
     *
     * @param reassigning the partitions that are being reassigned
     * @param partitions the partitions as they were described afterwards; without those that were deleted
     */
    void observe(Set<TopicPartition> reassigning, Map<TopicPartition, TopicPartitionInfo> partitions) {
        for (Iterator<PlannedMove> moves = active.values().iterator(); moves.hasNext();) {
            PlannedMove move = moves.next();
            TopicPartitionInfo partition = partitions.get(move.partition());
            if (partition == null || isDone(move, partition)) {
                moves.remove();
            } else if (reassigning.contains(move.partition())) {
                absences.remove(move.partition());
            } else if (absences.merge(move.partition(), 1, Integer::sum) >= ABSENCES) {
                moves.remove();
                cancelled.add(move);
            }
        }
    }

    /** Whether a partition has its new replicas, and those that were added are in sync. */
    private static boolean isDone(PlannedMove move, TopicPartitionInfo partition) {
        return BrokerIdList.of(partition.replicas()).equals(move.to())
                && BrokerIdList.of(partition.isr()).containsAll(move.adding());
    }

    boolean isEnded() {
        return waiting.isEmpty() && active.isEmpty();
    }

    /** The moves under way. */
    List<PlannedMove> active() {
        return List.copyOf(active.values());
    }

    int waitingCount() {
        return waiting.size();
    }

    /** The moves that have not ended. */
    List<PlannedMove> unfinished() {
        List<PlannedMove> unfinished = new ArrayList<>(active.values());
        unfinished.addAll(waiting);
        return unfinished;
    }

    /** The moves that somebody else has cancelled or replaced. */
    List<PlannedMove> cancelled() {
        return List.copyOf(cancelled);
    }
}
