package io.tidemark.cli.kafka.groups;

import io.tidemark.cli.groups.OffsetsCsv;
import io.tidemark.cli.groups.TopicSelection;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.groups.GroupOffsets;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/** Computes the new offsets of groups for {@code --reset-offsets}, and sets them. */
final class OffsetReset {
    private final ClusterClient clusterClient;
    private final LogOffsets log;
    private final ResetScenario scenario;
    private final List<String> topics;
    private final PrintWriter err;

    /**
     * Creates it for one scenario.
     *
     * @param topics the values of {@code --topic}; empty for all topics in which a group has offsets
     */
    OffsetReset(ClusterClient clusterClient, ResetScenario scenario, List<String> topics, PrintWriter err) {
        this.clusterClient = clusterClient;
        this.log = new LogOffsets(clusterClient);
        this.scenario = scenario;
        this.topics = topics;
        this.err = err;
    }

    /**
     * Returns the new offsets of groups, sorted by topic and partition.
     *
     * @param isExecuted whether the groups get them, or nothing changes
     */
    List<NewOffset> reset(List<String> groups, boolean isExecuted) throws CommandException {
        for (String group : groups)
            checkHasNoMembers(group);
        List<NewOffset> all = new ArrayList<>();
        for (String group : groups) {
            List<NewOffset> offsets = plan(group);
            if (isExecuted)
                execute(group, offsets);
            all.addAll(offsets);
        }
        return all;
    }

    /** Checks all groups before the first one changes. A group that does not exist yet is created by its offsets. */
    private void checkHasNoMembers(String group) throws CommandException {
        if (clusterClient.awaitUnless(GroupIdNotFoundException.class,
                clusterClient.admin().describeConsumerGroups(List.of(group)).all()).orElse(Map.of()).values()
                .stream().anyMatch(each -> !each.members().isEmpty()))
            throw new CommandException("The group '" + group + "' has active members; stop them first");
    }

    private List<NewOffset> plan(String group) throws CommandException {
        Path file = scenario.file();
        Map<TopicPartition, Long> offsets = file == null ? fromLog(group) : fromFile(group, file);
        return offsets.entrySet().stream().map(each -> new NewOffset(group, each.getKey(), each.getValue()))
                .sorted(Comparator.comparing(NewOffset::partition, TopicPartitions.BY_NAME))
                .toList();
    }

    private Map<TopicPartition, Long> fromLog(String group) throws CommandException {
        Map<TopicPartition, OffsetAndMetadata> committed = GroupOffsets.committed(clusterClient, group);
        Collection<TopicPartition> partitions = topics.isEmpty() ? committed.keySet()
                : TopicSelection.partitions(clusterClient, topics);
        return scenario.offsets(log, partitions, committed, err);
    }

    private Map<TopicPartition, Long> fromFile(String group, Path file) throws CommandException {
        Map<TopicPartition, Long> offsets = OffsetsCsv.read(file, group).get(group);
        if (offsets == null)
            throw new CommandException("The file of --from-file has no offsets of the group '" + group + "'");
        return ResetScenario.nearest(log, offsets, err);
    }

    private void execute(String group, List<NewOffset> offsets) throws CommandException {
        Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
        offsets.forEach(each -> committed.put(each.partition(), new OffsetAndMetadata(each.offset())));
        clusterClient.await(clusterClient.admin().alterConsumerGroupOffsets(group, committed).all());
    }
}
