package io.tidemark.broker.quota;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Counts the partitions that a client creates or deletes towards the limit of a quota callback, which the controllers
 * do not have. A request above the limit is served, and delays the next one.
 */
record RequestedMutations(Supplier<ClusterImage> images) implements QuotaRule<ApiMessage, ApiMessage> {
    @Override
    public long onRequest(ApiRequest<ApiMessage> request, MeteredLimit limit) {
        TopicsImage topics = images.get().topics();
        return switch (request.body()) {
            case CreatePartitionsRequestData body when !body.validateOnly() -> limit.charge(body.topics()
                    .stream()
                    .mapToLong(each -> Math.max(0, each.count() - size(topics.topic(each.name())))).sum());
            case DeleteTopicsRequestData body -> limit.charge(Stream
                    .concat(body.topicNames().stream().map(topics::topic),
                            body.topics().stream()
                                    .map(each -> each.name() == null ? topics.topic(each.topicId())
                                            : topics.topic(each.name())))
                    .mapToLong(RequestedMutations::size).sum());
            default -> 0;
        };
    }

    /** Only the response has the size of a topic with the default number of partitions. */
    @Override
    public long onResponse(ApiRequest<ApiMessage> request, ApiMessage response, MeteredLimit limit) {
        long ofController = ThrottleTime.of(response);
        if (!(request.body() instanceof CreateTopicsRequestData body) || body.validateOnly())
            return ofController;
        return Math.max(ofController, limit.charge(((CreateTopicsResponseData) response).topics().stream()
                .filter(each -> each.errorCode() == Errors.NONE.code())
                .mapToLong(each -> Math.max(1, each.numPartitions())).sum()));
    }

    private static long size(@Nullable TopicImage topic) {
        return topic == null ? 0 : topic.partitions().size();
    }
}
