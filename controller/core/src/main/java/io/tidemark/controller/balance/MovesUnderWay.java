package io.tidemark.controller.balance;

import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.controller.call.BalanceCopy;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/** The moves that the automatic balance has started, until the metadata shows their end. */
final class MovesUnderWay {
    /** The most partitions that are copied at once. */
    static final int MAX_COPIES = 20;

    /** How many of them may be large. */
    static final int MAX_LARGE_COPIES = 4;

    /** The most moves under way that copy nothing. */
    static final int MAX_WITHOUT_COPY = 1_000;

    /** For how long a copy may lack its source or its target before it is cancelled. */
    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** A move that was started. */
    private static final class Started {
        private final Move move;
        private long possibleNanos;
        private boolean isCancelled;

        Started(Move move, long nowNanos) {
            this.move = move;
            this.possibleNanos = nowNanos;
        }
    }

    /**
     * The moves that have ended.
     *
     * @param done those whose partitions have their new replicas
     * @param replaced those that somebody else has cancelled or replaced
     */
    record Ended(List<Move> done, List<Move> replaced) {}

    private final Map<TopicIdPartition, Started> started = new LinkedHashMap<>();

    boolean isEmpty() {
        return started.isEmpty();
    }

    int size() {
        return started.size();
    }

    boolean has(TopicIdPartition partition) {
        return started.containsKey(partition);
    }

    /** Whether another move may start now. */
    boolean hasRoomFor(Move next) {
        if (!next.isCopy())
            return started.size() < MAX_WITHOUT_COPY;
        return count(Move::isCopy) < MAX_COPIES
                && (!next.isLarge() || count(Move::isLarge) < MAX_LARGE_COPIES);
    }

    private long count(Predicate<Move> which) {
        return started.values().stream().filter(each -> which.test(each.move)).count();
    }

    void start(Move move, long nowNanos) {
        started.put(move.partition(), new Started(move, nowNanos));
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
        start(new Move(id, before, target(partition), 0, "the previous active controller started it"),
                now.nowNanos());
        return true;
    }

    private static List<Integer> target(PartitionImage partition) {
        return partition.replicas().stream().filter(each -> !partition.removingReplicas().contains(each))
                .boxed().toList();
    }

    /** Removes the moves that have ended. */
    Ended observe(Observation now) {
        Ended ended = new Ended(new ArrayList<>(), new ArrayList<>());
        for (Iterator<Started> all = started.values().iterator(); all.hasNext();) {
            Started each = all.next();
            PartitionImage partition = now.partition(each.move.partition());
            boolean isOurs = partition != null && target(partition).equals(each.move.to());
            if (partition != null && partition.isReassigning() && (isOurs || each.isCancelled)) {
                if (isPossible(each.move, partition, now))
                    each.possibleNanos = now.nowNanos();
                continue;
            }
            all.remove();
            if (isOurs)
                ended.done.add(each.move);
            else if (partition != null && !each.isCancelled)
                ended.replaced.add(each.move);
        }
        return ended;
    }

    private static boolean isPossible(Move move, PartitionImage partition, Observation now) {
        return partition.hasLeader() && move.added().stream().allMatch(now::isRunning);
    }

    /** Returns the copies that have been impossible for too long, once each; the caller cancels them. */
    List<Move> giveUp(long nowNanos) {
        List<Move> impossible = new ArrayList<>();
        for (Started each : started.values()) {
            if (each.isCancelled || nowNanos - each.possibleNanos < PATIENCE_NANOS)
                continue;
            each.isCancelled = true;
            impossible.add(each.move);
        }
        return impossible;
    }

    /** Describes the copies for the brokers. */
    List<BalanceCopy> copies() {
        return started.values().stream().map(each -> each.move).filter(Move::isCopy)
                .map(each -> BalanceCopy.newBuilder()
                        .setTopicIdHigh(each.partition().topicId().getMostSignificantBits())
                        .setTopicIdLow(each.partition().topicId().getLeastSignificantBits())
                        .setPartition(each.partition().partition()).addAllAdded(each.added()).build())
                .toList();
    }
}
