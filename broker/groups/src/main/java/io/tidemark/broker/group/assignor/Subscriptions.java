package io.tidemark.broker.group.assignor;

import io.tidemark.broker.group.state.PartitionSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * What an assignor distributes, and to whom.
 *
 * @param topics the partitions of each topic
 * @param members the members by their ids
 */
public record Subscriptions(SortedMap<Uuid, Partitions> topics, SortedMap<String, Subscriber> members) {
    public Subscriptions {
        topics = Collections.unmodifiableSortedMap(new TreeMap<>(topics));
        members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
    }

    public Subscriptions(Map<Uuid, Partitions> topics, Map<String, Subscriber> members) {
        this(new TreeMap<>(topics), new TreeMap<>(members));
    }

    /**
     * The partitions of a topic.
     *
     * @param racks the racks with a replica of each partition; empty if no member has a rack
     */
    public record Partitions(int count, List<Set<String>> racks) {
        boolean isIn(int partition, @Nullable String rack) {
            return rack != null && partition < racks.size() && racks.get(partition).contains(rack);
        }
    }

    /**
     * A member.
     *
     * @param instanceId of a static member; null otherwise
     * @param topicIds the topics that it subscribes to, as far as they exist
     * @param before the partitions that it was to have until now
     */
    public record Subscriber(@Nullable String instanceId, @Nullable String rack, Set<Uuid> topicIds,
            PartitionSet before) {}
}
