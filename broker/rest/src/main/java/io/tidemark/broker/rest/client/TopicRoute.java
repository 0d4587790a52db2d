package io.tidemark.broker.rest.client;

import io.tidemark.broker.rest.call.RestError;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/** A topic with its partitions, in the order of their numbers. Nobody changes them. */
public record TopicRoute(String name, Uuid id, List<MetadataResponsePartition> partitions) {
    public static final int UNKNOWN_TOPIC = 40401;

    static TopicRoute of(TopicQuery query, MetadataResponseData response) {
        MetadataResponseTopic topic = response.topics().iterator().next();
        return switch (Errors.forCode(topic.errorCode())) {
            case NONE -> new TopicRoute(String.valueOf(topic.name()), topic.topicId(), topic.partitions());
            case UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID ->
                throw new RestError(404, UNKNOWN_TOPIC, "There is no " + query + ".");
            case TOPIC_AUTHORIZATION_FAILED ->
                throw RestError.forbidden("You have no rights on the " + query + ".");
            default -> throw RestError.of(Errors.forCode(topic.errorCode()), null);
        };
    }

    /** Returns a partition; throws a {@link RestError} if there is no such one. */
    public MetadataResponsePartition partition(int index) {
        if (index >= partitions.size())
            throw new RestError(404, 40402, "The topic %s has no partition %d; its last one is %d."
                    .formatted(name, index, partitions.size() - 1));
        return partitions.get(index);
    }

    public boolean hasLeader(int index) {
        return partition(index).leaderId() >= 0;
    }

    /** Returns a partition's leader; throws a {@link RestError} if it has none. */
    public int leader(int index) {
        if (!hasLeader(index))
            throw RestError.unavailable("The partition " + name + "-" + index + " has no leader.");
        return partition(index).leaderId();
    }
}
