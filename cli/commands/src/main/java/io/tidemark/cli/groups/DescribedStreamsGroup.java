package io.tidemark.cli.groups;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.groups.ReadPosition;
import io.tidemark.common.admin.groups.StreamsTopics;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.Table;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment.TaskIds;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.clients.admin.StreamsGroupSubtopologyDescription;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A streams group with its topology, the tasks of its members, and its lag.
 *
 * @param consumers the group with the partitions that its active tasks read
 */
record DescribedStreamsGroup(StreamsGroupDescription group, StreamsTopics topics,
        DescribedGroup consumers) implements GroupView {
    static DescribedStreamsGroup read(ClusterClient clusterClient, StreamsGroupDescription group)
            throws CommandException {
        StreamsTopics topics = StreamsTopics.read(clusterClient, group, null);
        return new DescribedStreamsGroup(group, topics,
                DescribedGroup.complete(clusterClient, topics.asConsumers(group)));
    }

    @Override
    public List<ReadPosition> positions() {
        return consumers.positions();
    }

    @Override
    public @Nullable String unavailable() {
        return consumers.unavailable();
    }

    @Override
    public void print(PrintWriter out, Map<TopicPartition, Long> agesMs) {
        out.println("%s: %s, %s, lag %s, epoch %d, topology epoch %d".formatted(
                ConsoleText.sanitize(group.groupId()), group.groupState(),
                ConsoleText.count(group.members().size(), "member"),
                lagText(), group.groupEpoch(),
                group.topologyEpoch()));
        if (!topics.missing().isEmpty())
            out.println("Missing topics: " + ConsoleText.sanitize(String.join(", ", topics.missing())));
        consumers.printPartitions(out, agesMs);
        printSubtopologies(out);
        printMembers(out);
    }

    private void printSubtopologies(PrintWriter out) {
        Table table = new Table("SUBTOPOLOGY", "READS", "WRITES FOR OTHERS", "STATE");
        for (StreamsGroupSubtopologyDescription each : group.subtopologies())
            table.row(each.subtopologyId(), String.join(" ", sources(each)),
                    String.join(" ", each.repartitionSinkTopics()),
                    String.join(" ", new TreeSet<>(each.stateChangelogTopics().keySet())));
        table.print(out, "  ");
    }

    private static List<String> sources(StreamsGroupSubtopologyDescription subtopology) {
        List<String> sources = new ArrayList<>(subtopology.sourceTopics());
        sources.addAll(new TreeSet<>(subtopology.repartitionSourceTopics().keySet()));
        return sources;
    }

    private void printMembers(PrintWriter out) {
        Table table = new Table("MEMBER", "HOST", "EPOCH", "TOPOLOGY", "ACTIVE TASKS", "STANDBY", "WARM-UP",
                "TO COME");
        for (StreamsGroupMemberDescription each : group.members()) {
            StreamsGroupMemberAssignment tasks = each.assignment();
            table.row(each.memberId(), GroupView.address(each.clientHost()), each.memberEpoch(),
                    each.topologyEpoch() == group.topologyEpoch() ? null : (Integer) each.topologyEpoch(),
                    tasks.activeTasks().isEmpty() ? "none"
                            : NumberRanges.byName(tasksByName(tasks.activeTasks())),
                    NumberRanges.byName(tasksByName(tasks.standbyTasks())),
                    NumberRanges.byName(tasksByName(tasks.warmupTasks())), NumberRanges.byName(toCome(each)));
        }
        table.print(out, "  ");
    }

    private static Map<String, Set<Integer>> tasksByName(Collection<TaskIds> tasks) {
        Map<String, Set<Integer>> byName = new TreeMap<>();
        for (TaskIds each : tasks)
            byName.computeIfAbsent(each.subtopologyId(), _ -> new TreeSet<>()).addAll(each.partitions());
        return byName;
    }

    /** The active tasks that a member is to get and does not have yet. */
    private static Map<String, Set<Integer>> toCome(StreamsGroupMemberDescription member) {
        Map<String, Set<Integer>> toCome = tasksByName(member.targetAssignment().activeTasks());
        tasksByName(member.assignment().activeTasks())
                .forEach((name, partitions) -> toCome.getOrDefault(name, new HashSet<>())
                        .removeAll(partitions));
        toCome.values().removeIf(Set::isEmpty);
        return toCome;
    }

    @Override
    public Record json(Map<TopicPartition, Long> agesMs) {
        record Subtopology(String subtopology, List<String> sourceTopics, Set<String> repartitionSourceTopics,
                List<String> repartitionSinkTopics, Set<String> changelogTopics) {}
        record Group(@Inline Record summary, int topologyEpoch, Collection<String> missingTopics,
                List<Subtopology> subtopologies, List<Record> members) {}
        List<Subtopology> subtopologies = group.subtopologies().stream()
                .map(each -> new Subtopology(each.subtopologyId(), each.sourceTopics(),
                        each.repartitionSourceTopics().keySet(), each.repartitionSinkTopics(),
                        each.stateChangelogTopics().keySet()))
                .toList();
        return new Group(consumers.summaryJson(agesMs), group.topologyEpoch(), topics.missing(),
                subtopologies, group.members().stream().map(DescribedStreamsGroup::json).toList());
    }

    private static Record json(StreamsGroupMemberDescription member) {
        record Member(String member, Optional<String> instance, String client, String host, String process,
                int epoch, int topologyEpoch, List<String> activeTasks, List<String> standbyTasks,
                List<String> warmupTasks, List<String> activeTasksToCome) {}
        StreamsGroupMemberAssignment tasks = member.assignment();
        return new Member(member.memberId(), member.instanceId(), member.clientId(),
                GroupView.address(member.clientHost()), member.processId(), member.memberEpoch(),
                member.topologyEpoch(), taskIds(tasksByName(tasks.activeTasks())),
                taskIds(tasksByName(tasks.standbyTasks())), taskIds(tasksByName(tasks.warmupTasks())),
                taskIds(toCome(member)));
    }

    /** Returns the ids of tasks as Kafka Streams logs them: {@code 1_0} is task 0 of subtopology 1. */
    private static List<String> taskIds(Map<String, Set<Integer>> tasks) {
        List<String> ids = new ArrayList<>();
        tasks.forEach((name, partitions) -> partitions.forEach(each -> ids.add(name + "_" + each)));
        return ids;
    }
}
