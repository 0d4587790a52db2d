package io.tidemark.controller.balance;

import io.tidemark.common.balance.BalanceMove;
import io.tidemark.common.balance.BalancePlan;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;

/** The moves of a plan that have not started, those that copy nothing first. */
final class PlannedMoves {
    private final Deque<Move> waiting = new ArrayDeque<>();
    private final long beganNanos;
    private final int size;
    private final long bytes;
    private int moved;

    PlannedMoves(BalancePlan plan, ClusterImage image, long nowNanos) {
        List<Move> moves = new ArrayList<>();
        for (BalanceMove each : plan.moves()) {
            TopicImage topic = image.topics().topic(each.partition().topic());
            if (topic != null)
                moves.add(new Move(
                        new TopicIdPartition(topic.id(), each.partition().number(), topic.name()),
                        each.partition().replicas(), each.replicas(), each.partition().bytes(),
                        each.reason().text()));
        }
        moves.sort(Comparator.comparing(Move::isCopy));
        waiting.addAll(moves);
        beganNanos = nowNanos;
        size = moves.size();
        bytes = plan.bytesToCopy();
    }

    int size() {
        return size;
    }

    /** How many bytes the whole plan copies. */
    long bytes() {
        return bytes;
    }

    long beganNanos() {
        return beganNanos;
    }

    int waiting() {
        return waiting.size();
    }

    int moved() {
        return moved;
    }

    void addMoved(int more) {
        moved += more;
    }

    /** Drops the moves that have not started. */
    void drop() {
        waiting.clear();
    }

    /** Starts the moves that may start now. One whose partition or targets have changed since the plan is left out. */
    List<Move> start(MovesUnderWay underWay, Observation now) {
        List<Move> starts = new ArrayList<>();
        while (!waiting.isEmpty() && underWay.hasRoomFor(waiting.getFirst())) {
            Move next = waiting.removeFirst();
            if (!isPossible(next, now))
                continue;
            underWay.start(next, now.nowNanos());
            starts.add(next);
        }
        return starts;
    }

    private static boolean isPossible(Move move, Observation now) {
        PartitionImage partition = now.partition(move.partition());
        return partition != null && partition.hasLeader() && !partition.isReassigning()
                && partition.replicas().toList().equals(move.from())
                && move.added().stream().allMatch(now::takesReplicas);
    }
}
