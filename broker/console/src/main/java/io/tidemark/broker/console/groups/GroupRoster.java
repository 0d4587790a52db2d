package io.tidemark.broker.console.groups;

import io.tidemark.broker.console.web.Paged;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.groups.KnownGroup;
import io.tidemark.common.admin.groups.StreamsTopics;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;

/** What the descriptions of all kinds of groups have in common. */
public record GroupRoster(GroupType type, GroupState state, List<MemberRow> members) {
    public record MemberRow(String id, String clientId, String host, Set<TopicPartition> partitions) {}

    static GroupRoster read(ClusterClient cluster, String name) throws CommandException {
        return switch (KnownGroup.read(cluster, name)) {
            case KnownGroup.Consumers(var group) -> of(group.type(), group);
            case KnownGroup.Streams(var group) ->
                of(GroupType.STREAMS, StreamsTopics.read(cluster, group, null).asConsumers(group));
            case KnownGroup.Share(var group) -> new GroupRoster(GroupType.SHARE, group.groupState(),
                    group.members().stream().map(each -> new MemberRow(each.consumerId(), each.clientId(),
                            each.host(), each.assignment().topicPartitions())).toList());
        };
    }

    private static GroupRoster of(GroupType type, ConsumerGroupDescription group) {
        return new GroupRoster(type, group.groupState(),
                group.members().stream().map(each -> new MemberRow(each.consumerId(), each.clientId(),
                        each.host(), each.assignment().topicPartitions())).toList());
    }

    public boolean isShareGroup() {
        return type == GroupType.SHARE;
    }

    Set<TopicPartition> heldPartitions() {
        return members.stream().flatMap(each -> each.partitions().stream()).collect(Collectors.toSet());
    }

    /** Returns the client ids of the members that read a partition. */
    public String readersOf(TopicPartition partition) {
        return members.stream().filter(each -> each.partitions().contains(partition)).limit(Paged.ROWS)
                .map(MemberRow::clientId).collect(Collectors.joining(", "));
    }
}
