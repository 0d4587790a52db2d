package io.tidemark.broker.group.api;

import io.tidemark.broker.api.RequestedPartitions;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Builds the response to an OffsetCommit or TxnOffsetCommit, in the order of the request. Partitions that do not
 * exist get their errors at once, the others when the coordinator has responded. Not thread-safe.
 */
final class OffsetCommitResponseBuilder {
    private final boolean byId;
    private final UnaryOperator<Errors> forVersion;
    private final OffsetCommitResponseData response = new OffsetCommitResponseData();
    private final Map<TopicPartition, OffsetCommitResponsePartition> open = new HashMap<>();

    /**
     * Creates an empty response.
     *
     * @param byId whether the request identifies topics by id
     * @param forVersion translates an error of the coordinator into one that the request's version supports
     */
    OffsetCommitResponseBuilder(boolean byId, UnaryOperator<Errors> forVersion) {
        this.byId = byId;
        this.forVersion = forVersion;
    }

    /** Returns the request without partitions that do not exist, with both names and ids of its topics. */
    OffsetCommitRequestData validate(OffsetCommitRequestData request, ClusterImage image) {
        OffsetCommitRequestData known = request.duplicate();
        known.topics().clear();
        for (OffsetCommitRequestTopic topic : request.topics()) {
            TopicImage existing = byId ? image.topics().topic(topic.topicId())
                    : image.topics().topic(topic.name());
            Errors missing = byId && existing == null ? Errors.UNKNOWN_TOPIC_ID
                    : Errors.UNKNOWN_TOPIC_OR_PARTITION;
            OffsetCommitRequestTopic kept = validate(topic, existing, missing);
            if (!kept.partitions().isEmpty())
                known.topics().add(kept);
        }
        return known;
    }

    /**
     * Adds a topic to the response, with an error for each partition.
     *
     * @param image the topic, if it exists
     * @param missing the error for partitions that do not exist
     * @return the existing partitions, under the topic's name and id
     */
    private OffsetCommitRequestTopic validate(OffsetCommitRequestTopic requested, @Nullable TopicImage image,
            Errors missing) {
        OffsetCommitResponseTopic topicResponse = new OffsetCommitResponseTopic().setName(requested.name())
                .setTopicId(requested.topicId());
        response.topics().add(topicResponse);
        OffsetCommitRequestTopic kept = new OffsetCommitRequestTopic();
        if (image != null)
            kept.setName(image.name()).setTopicId(image.id());
        for (OffsetCommitRequestPartition each : requested.partitions()) {
            OffsetCommitResponsePartition result = new OffsetCommitResponsePartition()
                    .setPartitionIndex(each.partitionIndex()).setErrorCode(missing.code());
            topicResponse.partitions().add(result);
            if (RequestedPartitions.find(image, each.partitionIndex()) != null) {
                kept.partitions().add(each);
                open.put(new TopicPartition(kept.name(), each.partitionIndex()), result);
            }
        }
        return kept;
    }

    /** Returns the response as it is before the coordinator has responded. */
    OffsetCommitResponseData response() {
        return response;
    }

    /** Returns the response, completed with the coordinator's results. */
    OffsetCommitResponseData complete(OffsetCommitResponseData coordinated) {
        for (OffsetCommitResponseTopic topic : coordinated.topics()) {
            for (OffsetCommitResponsePartition each : topic.partitions()) {
                OffsetCommitResponsePartition result = open
                        .get(new TopicPartition(topic.name(), each.partitionIndex()));
                if (result != null)
                    result.setErrorCode(forVersion.apply(Errors.forCode(each.errorCode())).code());
            }
        }
        return response;
    }
}
