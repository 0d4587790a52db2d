package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.text.BrokerIdList;
import java.util.List;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * The summary of a topic in a list; a line of {@code topics list --json}.
 *
 * @param replicas the replicas of each partition; the largest number during a reassignment
 * @param underReplicated the number of partitions with a replica that is not in sync
 * @param withoutLeader the number of partitions without a leader
 */
public record TopicSummary(String topic, int partitions, int replicas, int underReplicated, int withoutLeader,
        boolean internal) {
    public static TopicSummary of(TopicDescription topic) {
        List<TopicPartitionInfo> partitions = topic.partitions();
        return new TopicSummary(topic.name(), partitions.size(),
                partitions.stream().mapToInt(each -> each.replicas().size()).max().orElse(0),
                (int) partitions.stream().filter(each -> !outOfSync(each).isEmpty()).count(),
                (int) partitions.stream().filter(each -> !TopicPartitions.hasLeader(each)).count(),
                topic.isInternal());
    }

    /** The nodes whose replica is not in the ISR. */
    public static List<Integer> outOfSync(TopicPartitionInfo partition) {
        List<Integer> inSync = BrokerIdList.of(partition.isr());
        return BrokerIdList.of(partition.replicas()).stream().filter(id -> !inSync.contains(id)).toList();
    }
}
