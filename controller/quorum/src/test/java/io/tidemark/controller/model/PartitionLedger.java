package io.tidemark.controller.model;

import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicDelta;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * Follows the committed changes of partitions, so that neither leaders nor the test have to walk all of them. It uses
 * none of the counts that the product keeps.
 */
final class PartitionLedger {
    /**
     * A partition whose ISR lacks a replica.
     *
     * @param endOffset the end of the first image that has this state
     */
    record Incomplete(Uuid topicId, int number, PartitionImage state, long endOffset) {}

    private record PartitionId(Uuid topicId, int number) {}

    /** By leader, and by the missing replica. */
    private final Map<Integer, Map<Integer, Map<PartitionId, Incomplete>>> incomplete = new HashMap<>();
    private final Map<Integer, Integer> led = new HashMap<>();
    private final Map<Integer, Integer> outOfSync = new HashMap<>();
    private int notPreferred;
    private int reassigning;

    /** @throws AssertionError if a partition has lost its leader */
    void onCommitted(ClusterDelta delta) {
        for (TopicDelta topic : delta.topics().values()) {
            topic.changedPartitions().forEach(number -> {
                PartitionImage was = topic.before(number);
                PartitionImage now = Objects.requireNonNull(topic.after(number));
                if (!now.hasLeader())
                    throw new AssertionError(topic.name() + "-" + number + " has no leader: " + now);
                if (was != null)
                    count(new Incomplete(topic.id(), number, was, delta.before().endOffset()), -1);
                count(new Incomplete(topic.id(), number, now, delta.after().endOffset()), 1);
            });
        }
    }

    private void count(Incomplete partition, int change) {
        PartitionImage state = partition.state;
        led.merge(state.leader(), change, Integer::sum);
        notPreferred += state.leader() == state.preferredLeader() ? 0 : change;
        reassigning += state.isReassigning() ? change : 0;
        for (int replica : state.replicas().toArray()) {
            if (state.isr().contains(replica))
                continue;
            outOfSync.merge(replica, change, Integer::sum);
            incompleteOf(state.leader()).computeIfAbsent(replica, _ -> new LinkedHashMap<>()).compute(
                    new PartitionId(partition.topicId, partition.number),
                    (_, _) -> change > 0 ? partition : null);
            incompleteOf(state.leader()).remove(replica, Map.of());
        }
    }

    private Map<Integer, Map<PartitionId, Incomplete>> incompleteOf(int leader) {
        return incomplete.computeIfAbsent(leader, _ -> new TreeMap<>());
    }

    /** Returns the partitions of a leader that lack one of some replicas. */
    Stream<Incomplete> lacking(int leader, IntPredicate replicas) {
        return incompleteOf(leader).entrySet().stream().filter(each -> replicas.test(each.getKey()))
                .flatMap(each -> each.getValue().values().stream());
    }

    int ledBy(int brokerId) {
        return led.getOrDefault(brokerId, 0);
    }

    /** Returns how many replicas of a broker are in no ISR. */
    int outOfSync(int brokerId) {
        return outOfSync.getOrDefault(brokerId, 0);
    }

    /** Returns whether the first replicas lead, and no partition is being reassigned. */
    boolean isSettled() {
        return notPreferred == 0 && reassigning == 0;
    }
}
