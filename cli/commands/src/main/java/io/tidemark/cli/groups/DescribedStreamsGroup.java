package io.tidemark.cli.groups;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.cli.CommandException;
import io.tidemark.cli.cluster.ClusterClient;
import io.tidemark.cli.groups.TimeLag.NextRecord;
import io.tidemark.cli.groups.kind.StreamsTopics;
import io.tidemark.cli.show.ConsoleText;
import io.tidemark.cli.show.Table;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
    public List<NextRecord> nextRecords() {
        return consumers.nextRecords();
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
                GroupView.lag(consumers.totalLag(), unavailable()), group.groupEpoch(),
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
    public void writeJson(JsonGenerator json, Map<TopicPartition, Long> agesMs) throws IOException {
        consumers.writeFields(json, agesMs);
        json.writeNumberField("topologyEpoch", group.topologyEpoch());
        writeNames(json, "missingTopics", topics.missing());
        json.writeArrayFieldStart("subtopologies");
        for (StreamsGroupSubtopologyDescription each : group.subtopologies()) {
            json.writeStartObject();
            json.writeStringField("subtopology", each.subtopologyId());
            writeNames(json, "sourceTopics", each.sourceTopics());
            writeNames(json, "repartitionSourceTopics", each.repartitionSourceTopics().keySet());
            writeNames(json, "repartitionSinkTopics", each.repartitionSinkTopics());
            writeNames(json, "changelogTopics", each.stateChangelogTopics().keySet());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayFieldStart("members");
        for (StreamsGroupMemberDescription each : group.members())
            writeMember(json, each);
        json.writeEndArray();
    }

    private static void writeNames(JsonGenerator json, String field, Collection<String> names)
            throws IOException {
        json.writeArrayFieldStart(field);
        for (String each : names)
            json.writeString(each);
        json.writeEndArray();
    }

    private static void writeMember(JsonGenerator json, StreamsGroupMemberDescription member)
            throws IOException {
        json.writeStartObject();
        json.writeStringField("member", member.memberId());
        json.writeStringField("instance", member.instanceId().orElse(null));
        json.writeStringField("client", member.clientId());
        json.writeStringField("host", GroupView.address(member.clientHost()));
        json.writeStringField("process", member.processId());
        json.writeNumberField("epoch", member.memberEpoch());
        json.writeNumberField("topologyEpoch", member.topologyEpoch());
        writeTasks(json, "activeTasks", tasksByName(member.assignment().activeTasks()));
        writeTasks(json, "standbyTasks", tasksByName(member.assignment().standbyTasks()));
        writeTasks(json, "warmupTasks", tasksByName(member.assignment().warmupTasks()));
        writeTasks(json, "activeTasksToCome", toCome(member));
        json.writeEndObject();
    }

    /** Writes tasks by their ids, as Kafka Streams logs them: {@code 1_0} is task 0 of subtopology 1. */
    private static void writeTasks(JsonGenerator json, String field, Map<String, Set<Integer>> tasks)
            throws IOException {
        json.writeArrayFieldStart(field);
        for (Map.Entry<String, Set<Integer>> each : tasks.entrySet()) {
            for (int partition : each.getValue())
                json.writeString(each.getKey() + "_" + partition);
        }
        json.writeEndArray();
    }
}
