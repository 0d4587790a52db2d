package io.tidemark.controller.balance;

import io.tidemark.common.balance.BalanceMove;
import io.tidemark.common.balance.MoveExecutor;
import io.tidemark.common.balance.MoveExecutor.Ended;
import io.tidemark.common.balance.MoveExecutor.State;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.controller.call.BalanceCopy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/** The moves of the automatic balance, until the metadata shows their end. */
final class MovesUnderWay {
    /** The most partitions that are copied at once. */
    static final int MAX_COPIES = 20;

    /** How many of them may be large. */
    static final int MAX_LARGE_COPIES = 4;

    /** For how long a copy may lack its source or its target before it is cancelled. */
    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** What is known of a move that was started. */
    private static final class Started {
        private long possibleNanos;
        private boolean isCancelled;

        Started(long nowNanos) {
            possibleNanos = nowNanos;
        }
    }

    private final MoveExecutor<Move> executor = new MoveExecutor<>(MAX_COPIES, MAX_LARGE_COPIES);
    private final Map<TopicIdPartition, Started> started = new HashMap<>();

    boolean isEmpty() {
        return started.isEmpty();
    }

    int size() {
        return started.size();
    }

    int waiting() {
        return executor.waitingCount();
    }

    private boolean has(TopicIdPartition partition) {
        return started.containsKey(partition);
    }

    /** Returns how many of the partitions that have started to move are being reassigned. */
    int reassigning(Observation now) {
        return (int) started.keySet().stream().map(now::partition)
                .filter(each -> each != null && each.isReassigning()).count();
    }

    void dropWaiting() {
        executor.dropWaiting();
    }

    void plan(List<BalanceMove> planned, ClusterImage image) {
        List<Move> moves = new ArrayList<>();
        for (BalanceMove each : planned) {
            TopicImage topic = image.topics().topic(each.partition().topic());
            if (topic != null)
                moves.add(new Move(new TopicIdPartition(topic.id(), each.partition().number(), topic.name()),
                        each.partition().replicas(), each.replicas(), each.partition().bytes(),
                        each.reason().text()));
        }
        executor.plan(moves);
    }

    /** Starts the moves that may start now. One whose partition or targets have changed since the plan is left out. */
    List<Move> start(Observation now) {
        List<Move> starts = executor.start(move -> {
            PartitionImage partition = now.partition(move.partition());
            return partition != null && partition.hasLeader() && !partition.isReassigning()
                    && partition.replicas().toList().equals(move.from())
                    && move.adding().stream().allMatch(now::takesReplicas);
        });
        starts.forEach(each -> started.put(each.partition(), new Started(now.nowNanos())));
        return starts;
    }

    /** Takes over what an earlier active controller has started, as the brokers report it. Returns how many moves. */
    int adopt(Observation now) {
        int adopted = 0;
        for (BrokerLoad load : now.loads().values()) {
            for (BalanceCopy copy : load.report().getCopiesList())
                adopted += adopt(copy, now) ? 1 : 0;
        }
        return adopted;
    }

    private boolean adopt(BalanceCopy copy, Observation now) {
        TopicImage topic = now.image().topics()
                .topic(new Uuid(copy.getTopicIdHigh(), copy.getTopicIdLow()));
        if (topic == null)
            return false;
        TopicIdPartition id = new TopicIdPartition(topic.id(), copy.getPartition(), topic.name());
        PartitionImage partition = now.partition(id);
        if (partition == null || has(id) || copy.getAddedCount() == 0
                || !partition.addingReplicas().toList().equals(copy.getAddedList()))
            return false;
        List<Integer> before = partition.replicas().stream()
                .filter(each -> !partition.addingReplicas().contains(each)).boxed().toList();
        executor.adopt(
                new Move(id, before, target(partition), 0, "the previous active controller started it"));
        started.put(id, new Started(now.nowNanos()));
        return true;
    }

    private static List<Integer> target(PartitionImage partition) {
        return partition.replicas().stream().filter(each -> !partition.removingReplicas().contains(each))
                .boxed().toList();
    }

    /** Removes the moves that have ended. */
    Ended<Move> observe(Observation now) {
        return executor.observe(move -> stateOf(move, now));
    }

    private State stateOf(Move move, Observation now) {
        Started known = Objects.requireNonNull(started.get(move.partition()));
        PartitionImage partition = now.partition(move.partition());
        boolean isOurs = partition != null && target(partition).equals(move.to());
        if (partition != null && partition.isReassigning() && (isOurs || known.isCancelled)) {
            if (partition.hasLeader() && move.adding().stream().allMatch(now::isRunning))
                known.possibleNanos = now.nowNanos();
            return State.UNDER_WAY;
        }
        started.remove(move.partition());
        if (isOurs)
            return State.DONE;
        return partition == null || known.isCancelled ? State.ABANDONED : State.REPLACED;
    }

    /** Returns the copies that have been impossible for too long, once each; the caller cancels them. */
    List<Move> giveUp(long nowNanos) {
        List<Move> impossible = new ArrayList<>();
        for (Move each : executor.active()) {
            Started known = Objects.requireNonNull(started.get(each.partition()));
            if (known.isCancelled || nowNanos - known.possibleNanos < PATIENCE_NANOS)
                continue;
            known.isCancelled = true;
            impossible.add(each);
        }
        return impossible;
    }

    /** Describes the copies for the brokers. */
    List<BalanceCopy> copies() {
        return executor.active().stream().filter(Move::isCopy)
                .map(each -> BalanceCopy.newBuilder()
                        .setTopicIdHigh(each.partition().topicId().getMostSignificantBits())
                        .setTopicIdLow(each.partition().topicId().getLeastSignificantBits())
                        .setPartition(each.partition().partition()).addAllAdded(each.adding()).build())
                .toList();
    }
}
