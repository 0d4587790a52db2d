package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/** Selects, lists and orders the partitions of topics. */
public final class TopicPartitions {
    /** Orders by topic, then by number. */
    public static final Comparator<TopicPartition> BY_NAME = Comparator.comparing(TopicPartition::topic)
            .thenComparingInt(TopicPartition::partition);

    private TopicPartitions() {}

    /**
     * Returns the chosen partitions of a topic.
     *
     * @param chosen their numbers; all partitions if it is empty
     * @param purpose what the command does with them, as in {@link ClusterClient#topic(String, AclOperation)}
     */
    public static List<TopicPartition> read(ClusterClient clusterClient, String topic,
            Collection<Integer> chosen, AclOperation purpose)
            throws CommandException {
        int count = clusterClient.topic(topic, purpose).partitions().size();
        for (int partition : chosen) {
            if (partition < 0 || partition >= count)
                throw new CommandException("'" + topic + "' has no partition " + partition
                        + "; its last one is " + (count - 1));
        }
        return IntStream.range(0, count)
                .filter(partition -> chosen.isEmpty() || chosen.contains(partition))
                .mapToObj(partition -> new TopicPartition(topic, partition)).toList();
    }

    public static List<TopicPartition> of(TopicDescription topic) {
        return topic.partitions().stream().map(each -> new TopicPartition(topic.name(), each.partition()))
                .toList();
    }

    public static Map<TopicPartition, TopicPartitionInfo> byId(Collection<TopicDescription> topics) {
        Map<TopicPartition, TopicPartitionInfo> partitions = new HashMap<>();
        for (TopicDescription topic : topics) {
            for (TopicPartitionInfo each : topic.partitions())
                partitions.put(new TopicPartition(topic.name(), each.partition()), each);
        }
        return partitions;
    }

    public static boolean hasLeader(@Nullable TopicPartitionInfo partition) {
        return partition != null && partition.leader() != null && !partition.leader().isEmpty();
    }
}
