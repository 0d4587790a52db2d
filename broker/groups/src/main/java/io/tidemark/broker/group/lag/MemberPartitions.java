package io.tidemark.broker.group.lag;

import io.tidemark.broker.group.consumer.EmbeddedProtocol;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.group.state.StoredConsumerGroup;
import io.tidemark.broker.group.state.StoredGroup;
import io.tidemark.broker.group.state.StoredStreamsGroup;
import io.tidemark.broker.group.topology.StreamsTopology;
import io.tidemark.broker.group.topology.Subtopology;
import io.tidemark.common.metadata.image.TopicsImage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** Finds the partitions that the members of a group hold, whatever its protocol. */
final class MemberPartitions {
    private MemberPartitions() {}

    /** Returns none for a share group, whose members commit no offsets. The partitions may not exist. */
    static Stream<TopicPartition> of(String groupId, GroupsState state, TopicsImage topics) {
        StoredStreamsGroup application = state.streamsGroup(groupId);
        if (application != null)
            return ofTasks(application);
        StoredConsumerGroup consumers = state.consumerGroup(groupId);
        if (consumers != null)
            return consumers.assignments().values().stream().flatMap(each -> named(each.held(), topics));
        StoredGroup classic = state.group(groupId);
        return classic == null ? Stream.empty()
                : EmbeddedProtocol.partitions(classic, topics).flatMap(each -> named(each, topics));
    }

    private static Stream<TopicPartition> named(PartitionSet partitions, TopicsImage topics) {
        return partitions.topicIds().stream().map(topics::topic).filter(Objects::nonNull)
                .flatMap(topic -> partitions.numbers(topic.id()).stream()
                        .map(number -> new TopicPartition(topic.name(), number)));
    }

    private static Stream<TopicPartition> ofTasks(StoredStreamsGroup group) {
        StreamsTopology topology = group.topology();
        if (topology == null)
            return Stream.empty();
        Map<String, List<String>> inputs = topology.subtopologies().stream()
                .collect(Collectors.toMap(Subtopology::id, Subtopology::inputs, (one, _) -> one));
        return group.tasks().values().stream().flatMap(each -> each.activeSince().keySet().stream())
                .flatMap(task -> inputs.getOrDefault(task.subtopologyId(), List.of()).stream()
                        .map(topic -> new TopicPartition(topic, task.partition())));
    }
}
