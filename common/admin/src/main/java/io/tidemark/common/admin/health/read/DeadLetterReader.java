package io.tidemark.common.admin.health.read;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.ResourceSettings;
import io.tidemark.common.admin.groups.GroupOffsets;
import io.tidemark.common.admin.groups.LetterTopics;
import io.tidemark.common.admin.health.ObservedLetters;
import io.tidemark.common.admin.health.ObservedPartition;
import io.tidemark.common.admin.redrive.RedriveStep;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.id.AutomaticLetterTopic;
import io.tidemark.common.id.RedriveGroup;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.jspecify.annotations.Nullable;

/** Counts the dead letters that were not sent back. */
final class DeadLetterReader {
    /** The most groups whose letters are counted for the status of a cluster; each takes some requests. */
    private static final int MAX_GROUPS = 50;

    private static final String UNKNOWN = "The dead letters of share groups are unknown: ";

    private final ClusterClient clusterClient;
    private final LogOffsets log;

    DeadLetterReader(ClusterClient clusterClient) {
        this.clusterClient = clusterClient;
        log = new LogOffsets(clusterClient, IsolationLevel.READ_COMMITTED);
    }

    /**
     * Counts the letters of all groups. Sends no request unless a topic's name begins like that of a dead-letter topic.
     *
     * @param partitions all of the cluster
     * @param allRespond whether all brokers respond that are not fenced
     * @param unread receives a sentence for what could not be read
     */
    List<ObservedLetters> readAll(List<ObservedPartition> partitions, boolean allRespond,
            List<String> unread) {
        Map<String, List<TopicPartition>> topics = partitions.stream()
                .filter(each -> each.topic().startsWith(AutomaticLetterTopic.PREFIX))
                .map(each -> new TopicPartition(each.topic(), each.partition()))
                .collect(Collectors.groupingBy(TopicPartition::topic));
        if (topics.isEmpty())
            return List.of();
        // The requests would wait for their timeouts, and delay the status when it is needed most.
        if (!allRespond
                || partitions.stream().anyMatch(each -> each.leader() == ObservedPartition.NO_LEADER)) {
            unread.add(UNKNOWN + "a broker or a partition is unavailable.");
            return List.of();
        }
        try {
            return readAll(topics, unread);
        } catch (CommandException e) {
            unread.add(UNKNOWN + e.getMessage() + ".");
            return List.of();
        }
    }

    private List<ObservedLetters> readAll(Map<String, List<TopicPartition>> topics, List<String> unread)
            throws CommandException {
        List<ObservedLetters> letters = new ArrayList<>();
        Set<String> withoutGroup = new HashSet<>(topics.keySet());
        withoutGroup.removeIf(each -> AutomaticLetterTopic.parse(each).isEmpty());
        int groups = 0;
        for (Map.Entry<String, ResourceSettings> group : shareGroups(withoutGroup.size() < topics.size())
                .entrySet()) {
            List<String> ofGroup = LetterTopics
                    .among(topics.keySet(), group.getKey(), group.getValue().get(LetterTopics.SETTING)).all()
                    .stream()
                    .filter(topics::containsKey).toList();
            ofGroup.forEach(withoutGroup::remove);
            if (!ofGroup.isEmpty() && ++groups <= MAX_GROUPS)
                letters.addAll(read(group.getKey(), partitionsOf(ofGroup, topics)));
        }
        if (groups > MAX_GROUPS)
            unread.add("The dead letters of " + ConsoleText.count(groups - MAX_GROUPS, "more share group")
                    + " are not counted; 'tidemark explain group' shows those of one.");
        letters.addAll(read(null, partitionsOf(withoutGroup, topics)));
        return letters;
    }

    private static List<TopicPartition> partitionsOf(Collection<String> names,
            Map<String, List<TopicPartition>> topics) {
        return names.stream().flatMap(each -> topics.getOrDefault(each, List.of()).stream()).toList();
    }

    /** Returns the share groups by id, with their settings if those are needed and the client may read them. */
    private Map<String, ResourceSettings> shareGroups(boolean withSettings) throws CommandException {
        Map<String, ResourceSettings> groups = new TreeMap<>();
        clusterClient.await(clusterClient.admin()
                .listGroups(ListGroupsOptions.forShareGroups().timeoutMs(ClusterReader.RESPONSE_TIMEOUT_MS))
                .all())
                .forEach(each -> groups.put(each.groupId(), new ResourceSettings(Map.of())));
        if (!withSettings)
            return groups;
        List<ConfigResource> resources = groups.keySet().stream().limit(TopicReader.MAX_CONFIGS)
                .map(each -> new ConfigResource(ConfigResource.Type.GROUP, each)).toList();
        clusterClient.admin()
                .describeConfigs(resources,
                        new DescribeConfigsOptions().timeoutMs(ClusterReader.RESPONSE_TIMEOUT_MS))
                .values().forEach((group, config) -> ClusterReader.orNothing(config)
                        .ifPresent(found -> groups.put(group.name(), ResourceSettings.of(found))));
        return groups;
    }

    /**
     * Counts the letters from the first one on that was not sent back, by topic, in the partitions that are available.
     *
     * @param groupId null to count all letters
     */
    List<ObservedLetters> read(@Nullable String groupId, List<TopicPartition> partitions)
            throws CommandException {
        if (partitions.isEmpty())
            return List.of();
        Map<TopicPartition, Long> starts = log.available(partitions, OffsetSpec.earliest()).offsets();
        Map<TopicPartition, OffsetAndMetadata> handled = groupId == null ? Map.of() : handled(groupId);
        Map<String, Long> waiting = new TreeMap<>();
        partitions.forEach(each -> waiting.put(each.topic(), 0L));
        log.available(starts.keySet(), OffsetSpec.latest()).offsets().forEach((partition, end) -> {
            long first = Math.max(Objects.requireNonNull(starts.get(partition)),
                    handled.getOrDefault(partition, new OffsetAndMetadata(0)).offset());
            waiting.merge(partition.topic(), Math.max(0, end - first), Long::sum);
        });
        // The letters of an interrupted step count as handled, but their records have not been delivered again.
        RedriveStep.incomplete(handled).forEach((source, step) -> {
            String automatic = AutomaticLetterTopic.of(source.topic(), String.valueOf(groupId)).name();
            waiting.merge(waiting.containsKey(automatic) ? automatic : partitions.getLast().topic(),
                    (long) step.offsets().size(), Long::sum);
        });
        return waiting.entrySet().stream()
                .map(each -> new ObservedLetters(groupId, each.getKey(), each.getValue())).toList();
    }

    /** A client that may describe a share group often lacks that right for the group of its redrives. */
    private Map<TopicPartition, OffsetAndMetadata> handled(String groupId) throws CommandException {
        try {
            return GroupOffsets.await(clusterClient, clusterClient.admin().listConsumerGroupOffsets(
                    RedriveGroup.of(groupId),
                    new ListConsumerGroupOffsetsOptions().timeoutMs(ClusterReader.RESPONSE_TIMEOUT_MS)));
        } catch (CommandException e) {
            if (e.getCause() instanceof GroupAuthorizationException)
                return Map.of();
            throw e;
        }
    }
}
