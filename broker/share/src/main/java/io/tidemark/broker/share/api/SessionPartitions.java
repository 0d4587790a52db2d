package io.tidemark.broker.share.api;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.partition.SharePartitions;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * The partitions of a share session, sorted for one request into those that its client can read and those with an error.
 * The latter stay in the session, since clients name a partition only once. Not thread-safe.
 */
final class SessionPartitions {
    private final Map<SharePartitionId, TopicIdPartition> readable = new LinkedHashMap<>();
    private final Map<SharePartitionId, Errors> errors = new LinkedHashMap<>();
    private int unknownCount;

    SessionPartitions(List<SharePartitionId> all, SharePartitions partitions, Predicate<String> mayRead) {
        Map<String, Boolean> rights = new HashMap<>();
        for (SharePartitionId each : all) {
            TopicIdPartition found = partitions.find(each);
            String topic = found == null ? partitions.topicName(each.topicId()) : found.topic();
            if (found == null)
                unknownCount++;
            if (topic == null)
                errors.put(each, Errors.UNKNOWN_TOPIC_ID);
            else if (!rights.computeIfAbsent(topic, mayRead::test))
                errors.put(each, Errors.TOPIC_AUTHORIZATION_FAILED);
            else if (found == null)
                errors.put(each, Errors.UNKNOWN_TOPIC_OR_PARTITION);
            else
                readable.put(each, found);
        }
        // The other partitions could hold up the response, so they fail too.
        if (readable.values().stream().anyMatch(partitions::isHandedOver)) {
            readable.keySet().forEach(each -> errors.put(each, Errors.NOT_LEADER_OR_FOLLOWER));
            readable.clear();
        }
    }

    /** Removes a partition that the client has forgotten. */
    void remove(SharePartitionId partition) {
        readable.remove(partition);
        errors.remove(partition);
    }

    /** Returns the partitions without an error, in the session's order. */
    List<TopicIdPartition> readable() {
        return List.copyOf(readable.values());
    }

    /** Returns the partitions that the client may not read. */
    List<SharePartitionId> denied() {
        return errors.keySet().stream().filter(each -> errorOf(each) == Errors.TOPIC_AUTHORIZATION_FAILED)
                .toList();
    }

    Map<SharePartitionId, Errors> errors() {
        return errors;
    }

    Errors errorOf(SharePartitionId partition) {
        return errors.getOrDefault(partition, Errors.NONE);
    }

    /** Returns how many partitions of the session did not exist. */
    int unknownCount() {
        return unknownCount;
    }
}
