package io.tidemark.common.admin.groups;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberAssignment;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment.TaskIds;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.clients.admin.StreamsGroupSubtopologyDescription;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The topics of a streams group's topology.
 *
 * @param partitions the number of partitions of those that exist, by name
 * @param missing those that do not exist
 */
public record StreamsTopics(Map<String, Integer> partitions, Set<String> missing) {
    /**
     * Looks up the topics.
     *
     * @param timeoutMs for the response; null for the client's default
     */
    public static StreamsTopics read(ClusterClient clusterClient, StreamsGroupDescription group,
            @Nullable Integer timeoutMs) throws CommandException {
        Set<String> names = new TreeSet<>();
        for (StreamsGroupSubtopologyDescription each : group.subtopologies()) {
            names.addAll(sources(each).toList());
            names.addAll(each.repartitionSinkTopics());
            names.addAll(each.stateChangelogTopics().keySet());
        }
        Map<String, Integer> partitions = new TreeMap<>();
        clusterClient.existingTopics(names, timeoutMs)
                .forEach((name, topic) -> partitions.put(name, topic.partitions().size()));
        names.removeAll(partitions.keySet());
        return new StreamsTopics(partitions, names);
    }

    /** The topics that exist and that Kafka Streams made for the group: those between subtopologies, and the changelogs. */
    public Set<String> internal(StreamsGroupDescription group) {
        Set<String> internal = new TreeSet<>();
        for (StreamsGroupSubtopologyDescription each : group.subtopologies()) {
            internal.addAll(each.repartitionSourceTopics().keySet());
            internal.addAll(each.stateChangelogTopics().keySet());
        }
        internal.retainAll(partitions.keySet());
        return internal;
    }

    /** The active tasks that no member has, by the names that Kafka Streams gives them, such as {@code 1_0}. */
    public List<String> tasksWithoutMember(StreamsGroupDescription group) {
        Set<String> assigned = new HashSet<>();
        group.members().forEach(member -> member.assignment().activeTasks().forEach(task -> task.partitions()
                .forEach(number -> assigned.add(task.subtopologyId() + "_" + number))));
        return group.subtopologies().stream()
                .flatMap(each -> IntStream.range(0, tasks(each))
                        .mapToObj(number -> each.subtopologyId() + "_" + number))
                .filter(each -> !assigned.contains(each)).toList();
    }

    private int tasks(StreamsGroupSubtopologyDescription subtopology) {
        return sources(subtopology).mapToInt(each -> partitions.getOrDefault(each, 0)).max().orElse(0);
    }

    /** The topics that the tasks of a subtopology read. */
    private static Stream<String> sources(StreamsGroupSubtopologyDescription subtopology) {
        return Stream.concat(subtopology.sourceTopics().stream(),
                subtopology.repartitionSourceTopics().keySet().stream());
    }

    /**
     * Describes the group as one of consumers: the partitions of a member are those that its active tasks read, each of
     * which reads the partition with its number of every topic.
     */
    public ConsumerGroupDescription asConsumers(StreamsGroupDescription group) {
        return new ConsumerGroupDescription(group.groupId(), false,
                group.members().stream().map(each -> asConsumer(group.subtopologies(), each)).toList(),
                group.assignorName().orElse(""), GroupType.STREAMS, group.groupState(), group.coordinator(),
                Set.of(), Optional.of(group.groupEpoch()), Optional.of(group.targetAssignmentEpoch()));
    }

    private MemberDescription asConsumer(Collection<StreamsGroupSubtopologyDescription> subtopologies,
            StreamsGroupMemberDescription member) {
        return new MemberDescription(member.memberId(), member.instanceId(), member.rackId(),
                member.clientId(), member.clientHost(),
                new MemberAssignment(read(subtopologies, member.assignment().activeTasks())),
                Optional.empty(), Optional.of(member.memberEpoch()), Optional.empty());
    }

    private Set<TopicPartition> read(Collection<StreamsGroupSubtopologyDescription> subtopologies,
            List<TaskIds> tasks) {
        Set<TopicPartition> read = new HashSet<>();
        for (TaskIds task : tasks)
            subtopologies.stream().filter(each -> each.subtopologyId().equals(task.subtopologyId()))
                    .flatMap(StreamsTopics::sources)
                    .forEach(topic -> task.partitions().stream()
                            .filter(number -> number < partitions.getOrDefault(topic, 0))
                            .forEach(number -> read.add(new TopicPartition(topic, number))));
        return read;
    }
}
