package io.tidemark.common.admin.health.read;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.ResourceSettings;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.groups.RecordsInFlight;
import io.tidemark.common.admin.groups.ShareGroupOffsets;
import io.tidemark.common.admin.health.ObservedShareGroup;
import io.tidemark.common.admin.health.ObservedShareGroup.LetterTopic;
import io.tidemark.common.admin.health.ObservedShareGroup.SharedPartition;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** Reads a share group. */
public final class ShareGroupReader {
    private static final String LETTER_TOPIC = "errors.deadletterqueue.topic.name";
    private static final String TAKES_LETTERS = "errors.deadletterqueue.group.enable";
    private static final String CREATES_TOPICS = "errors.deadletterqueue.auto.create.topics.enable";

    private final ClusterClient clusterClient;

    public ShareGroupReader(ClusterClient clusterClient) {
        this.clusterClient = clusterClient;
    }

    public ObservedShareGroup read(ShareGroupDescription group) throws CommandException {
        String groupId = group.groupId();
        Map<TopicPartition, Optional<SharePartitionOffsetInfo>> offsets = ShareGroupOffsets
                .read(clusterClient, groupId, ClusterReader.RESPONSE_TIMEOUT_MS);
        RecordsInFlight inFlight = RecordsInFlight.read(clusterClient, groupId);
        Set<TopicPartition> assigned = new HashSet<>();
        group.members().forEach(each -> assigned.addAll(each.assignment().topicPartitions()));
        Set<TopicPartition> partitions = new HashSet<>(offsets.keySet());
        partitions.addAll(assigned);
        ResourceSettings settings = settings(ConfigResource.Type.GROUP, groupId);
        String lockMs = settings.get("share.record.lock.duration.ms");
        String deliveries = settings.get("share.delivery.count.limit");
        return new ObservedShareGroup(groupId, group.groupState().toString(), group.members().size(),
                partitions.stream()
                        .sorted(TopicPartitions.BY_NAME)
                        .map(each -> new SharedPartition(each.topic(), each.partition(),
                                offsets.getOrDefault(each, Optional.empty())
                                        .flatMap(SharePartitionOffsetInfo::lag).orElse(null),
                                assigned.contains(each), inFlight.partitions().get(each)))
                        .toList(),
                lockMs == null ? null : Long.valueOf(lockMs),
                deliveries == null ? null : Integer.valueOf(deliveries),
                letters(groupId, settings.text(LETTER_TOPIC)));
    }

    /** Settings that the client may not read are missing. */
    private ResourceSettings settings(ConfigResource.Type type, String name) {
        try {
            return ResourceSettings.read(clusterClient, type, name);
        } catch (CommandException withoutRight) {
            return new ResourceSettings(Map.of());
        }
    }

    private @Nullable LetterTopic letters(String groupId, String topic) throws CommandException {
        if (topic.isEmpty())
            return null;
        TopicDescription described = clusterClient.existingTopics(List.of(topic), null).get(topic);
        if (described == null)
            return new LetterTopic(topic, createsTopics() ? "" : "does not exist", 0);
        String takesLetters = settings(ConfigResource.Type.TOPIC, topic).get(TAKES_LETTERS);
        if (takesLetters != null && !Boolean.parseBoolean(takesLetters))
            return new LetterTopic(topic, "does not have " + TAKES_LETTERS + "=true", 0);
        return new LetterTopic(topic, "", waiting(groupId, TopicPartitions.of(described)));
    }

    private boolean createsTopics() throws CommandException {
        Node broker = clusterClient.brokers().iterator().next();
        return settings(ConfigResource.Type.BROKER, broker.idString()).isTrue(CREATES_TOPICS);
    }

    /** The letters from the first one on that was not sent back, in the partitions that are available. */
    private long waiting(String groupId, List<TopicPartition> partitions) throws CommandException {
        LogOffsets log = new LogOffsets(clusterClient, IsolationLevel.READ_COMMITTED);
        Map<TopicPartition, Long> starts = log.available(partitions, OffsetSpec.earliest()).offsets();
        Map<TopicPartition, Long> handled = GroupReader.committed(clusterClient,
                ShareGroupOffsets.redriveGroup(groupId));
        long waiting = 0;
        for (Map.Entry<TopicPartition, Long> end : log.available(starts.keySet(), OffsetSpec.latest())
                .offsets().entrySet()) {
            long start = Objects.requireNonNull(starts.get(end.getKey()));
            waiting += Math.max(0,
                    end.getValue() - Math.max(start, handled.getOrDefault(end.getKey(), start)));
        }
        return waiting;
    }
}
