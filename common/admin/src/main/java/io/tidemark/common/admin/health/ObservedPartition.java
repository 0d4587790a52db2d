package io.tidemark.common.admin.health;

import java.util.List;
import org.apache.kafka.common.TopicPartition;

/**
 * A partition as the metadata describes it.
 *
 * @param leader the broker that leads it, or {@link #NO_LEADER}
 * @param replicas the brokers that have a replica
 * @param isr the brokers whose replica is in sync
 */
public record ObservedPartition(String topic, int partition, int leader, List<Integer> replicas,
        List<Integer> isr) {
    public static final int NO_LEADER = -1;

    public ObservedPartition {
        replicas = List.copyOf(replicas);
        isr = List.copyOf(isr);
    }

    TopicPartition id() {
        return new TopicPartition(topic, partition);
    }

    public String name() {
        return topic + "-" + partition;
    }

    /** The same partition without the replicas on some brokers that are not in sync yet. */
    public ObservedPartition without(List<Integer> copies) {
        return new ObservedPartition(topic, partition, leader,
                replicas.stream().filter(each -> isr.contains(each) || !copies.contains(each)).toList(), isr);
    }

    public boolean isInSync() {
        return isr.size() == replicas.size();
    }

    boolean hasLeader() {
        return leader != NO_LEADER;
    }

    List<Integer> outOfSync() {
        return isr.size() == replicas.size() ? List.of()
                : replicas.stream().filter(each -> !isr.contains(each)).toList();
    }
}
