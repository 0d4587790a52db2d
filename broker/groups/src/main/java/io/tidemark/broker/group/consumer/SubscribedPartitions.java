package io.tidemark.broker.group.consumer;

import io.tidemark.broker.group.assignor.Subscriptions.Partitions;
import io.tidemark.broker.group.state.StoredConsumerGroup;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;

/**
 * The partitions of the topics that a group subscribes to, according to the metadata.
 *
 * @param topics the topics that exist, by name
 * @param hasRacks whether members have racks; otherwise it does not matter where replicas are
 */
public record SubscribedPartitions(ClusterImage image, SortedMap<String, TopicImage> topics,
        boolean hasRacks) {
    private static final long FACTOR = 0x9E3779B97F4A7C15L;

    /** Returns the partitions of those of these topics that exist. */
    public static SubscribedPartitions of(ClusterImage image, SortedSet<String> names, boolean hasRacks) {
        SortedMap<String, TopicImage> topics = new TreeMap<>();
        for (String name : names) {
            TopicImage topic = image.topics().topic(name);
            if (topic != null)
                topics.put(name, topic);
        }
        return new SubscribedPartitions(image, topics, hasRacks);
    }

    /** As above, for the members of a consumer group. */
    static SubscribedPartitions of(ClusterImage image, SortedSet<String> names, StoredConsumerGroup group) {
        return of(image, names, group.members().values().stream().anyMatch(each -> each.rackId() != null));
    }

    /**
     * Returns a hash that changes with the topics, their partitions, and, if members have racks, the racks of the
     * replicas. It is stored with the group, so it is the same on all brokers. 0 without topics.
     */
    public long hash() {
        long hash = 0;
        for (TopicImage topic : topics.values()) {
            hash = mixed(hash, topic.id().getMostSignificantBits());
            hash = mixed(hash, topic.id().getLeastSignificantBits());
            hash = mixed(hash, topic.partitions().size());
            for (Set<String> racks : racks(topic))
                hash = mixed(hash, racks.stream().mapToInt(String::hashCode).sum());
        }
        return hash;
    }

    private static long mixed(long hash, long value) {
        long mixed = (hash ^ value) * FACTOR;
        return mixed ^ (mixed >>> 29);
    }

    /** Returns the partitions by the ids of their topics. */
    Map<Uuid, Partitions> byId() {
        Map<Uuid, Partitions> partitions = new TreeMap<>();
        for (TopicImage topic : topics.values())
            partitions.put(topic.id(), new Partitions(topic.partitions().size(), racks(topic)));
        return partitions;
    }

    private List<Set<String>> racks(TopicImage topic) {
        if (!hasRacks)
            return List.of();
        List<Set<String>> all = new ArrayList<>(topic.partitions().size());
        for (int number = 0; number < topic.partitions().size(); number++) {
            PartitionImage partition = topic.partitions().get(number);
            Set<String> racks = new HashSet<>();
            for (int i = 0; i < partition.replicas().size(); i++) {
                BrokerImage broker = image.brokers().broker(partition.replicas().get(i));
                if (broker != null)
                    broker.rack().ifPresent(racks::add);
            }
            all.add(racks);
        }
        return Collections.unmodifiableList(all);
    }
}
