package io.tidemark.common.admin.groups;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeStreamsGroupsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;

/** Reads which partitions the members of many groups hold. */
final class HeldPartitions {
    private static final String CONSUMER_PROTOCOL = "consumer";

    private HeldPartitions() {}

    /** Returns the partitions by group. A group that cannot be described is absent. */
    static Map<String, Set<TopicPartition>> read(ClusterClient cluster, List<GroupListing> groups,
            int timeoutMs) {
        Map<String, Set<TopicPartition>> held = new HashMap<>();
        Set<String> consumers = new HashSet<>();
        Set<String> applications = new HashSet<>();
        for (GroupListing each : groups) {
            GroupType type = each.type().orElse(GroupType.CLASSIC);
            // The offsets of a share group already list the partitions in which it has not begun.
            if (type == GroupType.SHARE || each.groupState().equals(Optional.of(GroupState.EMPTY)))
                held.put(each.groupId(), Set.of());
            else if (type == GroupType.STREAMS)
                applications.add(each.groupId());
            else if (each.protocol().equals(CONSUMER_PROTOCOL))
                consumers.add(each.groupId());
            else
                held.put(each.groupId(), Set.of());
        }
        var ofConsumers = cluster.admin().describeConsumerGroups(consumers,
                new DescribeConsumerGroupsOptions().timeoutMs(timeoutMs)).describedGroups();
        var ofApplications = cluster.admin().describeStreamsGroups(applications,
                new DescribeStreamsGroupsOptions().timeoutMs(timeoutMs)).describedGroups();
        ofConsumers.forEach((id, described) -> add(held, id, () -> cluster.await(described)));
        ofApplications.forEach((id, described) -> add(held, id, () -> {
            StreamsGroupDescription group = cluster.await(described);
            return StreamsTopics.read(cluster, group, timeoutMs).asConsumers(group);
        }));
        return held;
    }

    private interface Description {
        ConsumerGroupDescription await() throws CommandException;
    }

    private static void add(Map<String, Set<TopicPartition>> held, String id, Description description) {
        try {
            held.put(id, KnownGroup.assignees(description.await()).keySet());
        } catch (CommandException unavailableOrRefused) {
            held.remove(id);
        }
    }
}
