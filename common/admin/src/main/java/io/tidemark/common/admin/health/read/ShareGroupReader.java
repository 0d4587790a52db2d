package io.tidemark.common.admin.health.read;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.ResourceSettings;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.groups.LetterTopics;
import io.tidemark.common.admin.groups.RecordsInFlight;
import io.tidemark.common.admin.groups.ShareGroupOffsets;
import io.tidemark.common.admin.health.ObservedShareGroup;
import io.tidemark.common.admin.health.ObservedShareGroup.GivenUpRecords;
import io.tidemark.common.admin.health.ObservedShareGroup.SharedPartition;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** Reads a share group. */
public final class ShareGroupReader {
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
                givenUp(groupId, LetterTopics.read(clusterClient, groupId, settings)));
    }

    /** Settings that the client may not read are missing. */
    private ResourceSettings settings(ConfigResource.Type type, String name) {
        try {
            return ResourceSettings.read(clusterClient, type, name);
        } catch (CommandException withoutRight) {
            return new ResourceSettings(Map.of());
        }
    }

    private GivenUpRecords givenUp(String groupId, LetterTopics topics) throws CommandException {
        Map<String, TopicDescription> usable = new TreeMap<>(
                clusterClient.existingTopics(topics.all(), null));
        String obstacle = "";
        if (topics.named().isPresent()) {
            String named = topics.named().get();
            obstacle = obstacle(named, usable.containsKey(named));
            if (!obstacle.isEmpty())
                usable.remove(named);
        }
        return new GivenUpRecords(topics.isDropping(), obstacle, new DeadLetterReader(clusterClient).read(
                groupId,
                usable.values().stream().flatMap(each -> TopicPartitions.of(each).stream()).toList()));
    }

    private String obstacle(String topic, boolean exists) throws CommandException {
        if (!exists)
            return createsTopics() ? "" : "Its dead-letter topic " + topic + " does not exist.";
        String takesLetters = settings(ConfigResource.Type.TOPIC, topic).get(TAKES_LETTERS);
        return takesLetters == null || Boolean.parseBoolean(takesLetters) ? ""
                : "Its dead-letter topic " + topic + " does not have " + TAKES_LETTERS + "=true.";
    }

    private boolean createsTopics() throws CommandException {
        Node broker = clusterClient.brokers().iterator().next();
        return settings(ConfigResource.Type.BROKER, broker.idString()).isTrue(CREATES_TOPICS);
    }
}
