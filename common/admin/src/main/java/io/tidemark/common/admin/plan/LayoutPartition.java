package io.tidemark.common.admin.plan;

import java.util.List;
import org.apache.kafka.common.TopicPartition;

/**
 * A partition and its replicas.
 *
 * @param replicas the brokers that hold it, the preferred leader first; during a reassignment its target
 * @param bytes the size of its largest replica; 0 if no broker has reported one
 */
public record LayoutPartition(TopicPartition id, List<Integer> replicas, long bytes) {
    public LayoutPartition {
        replicas = List.copyOf(replicas);
    }
}
