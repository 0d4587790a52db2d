package io.tidemark.broker.group.assignor;

import io.tidemark.broker.group.state.PartitionSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;

/**
 * Distributes the partitions of share groups (KIP-932), of which several members may have the same one. Topics with the
 * same subscribers are distributed together: each of their partitions has the same number of members, at least one, and
 * each subscriber has the same number of partitions, at least one. Of what the members have, little moves.
 */
public final class SimpleAssignor {
    /** The name by which operators know it. */
    public static final String NAME = "simple";

    /**
     * A member.
     *
     * @param topicIds the topics that it subscribes to, as far as they exist
     * @param before the partitions that it was to have until now
     */
    public record Sharer(Set<Uuid> topicIds, PartitionSet before) {}

    private SimpleAssignor() {}

    /** Returns the partitions of each member. */
    public static Map<String, PartitionSet> assign(PartitionSet partitions, Map<String, Sharer> members) {
        SortedMap<String, Sharer> ordered = new TreeMap<>(members);
        Map<String, PartitionSet> assigned = new HashMap<>();
        ordered.keySet().forEach(each -> assigned.put(each, PartitionSet.EMPTY));
        bySubscribers(partitions, ordered).forEach((subscribers, topicIds) -> {
            PartitionSet shared = partitions.ofTopics(topicIds);
            Map<String, PartitionSet> before = new TreeMap<>();
            subscribers.forEach(each -> before.put(each,
                    Objects.requireNonNull(ordered.get(each)).before().and(shared)));
            new SharedDistribution(shared, before).result()
                    .forEach((member, more) -> assigned.merge(member, more, PartitionSet::plus));
        });
        return assigned;
    }

    /** Returns the topics that have subscribers, by the members that subscribe to them. */
    private static Map<List<String>, Collection<Uuid>> bySubscribers(PartitionSet partitions,
            SortedMap<String, Sharer> members) {
        Map<Uuid, List<String>> subscribers = new TreeMap<>();
        members.forEach((memberId, member) -> {
            for (Uuid topicId : member.topicIds()) {
                if (partitions.topicIds().contains(topicId))
                    subscribers.computeIfAbsent(topicId, _ -> new ArrayList<>()).add(memberId);
            }
        });
        Map<List<String>, Collection<Uuid>> topics = new HashMap<>();
        subscribers.forEach((topicId, all) -> topics.computeIfAbsent(all, _ -> new TreeSet<>()).add(topicId));
        return topics;
    }
}
