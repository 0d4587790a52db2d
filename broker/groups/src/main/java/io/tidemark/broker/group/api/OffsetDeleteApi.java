package io.tidemark.broker.group.api;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.RequestedPartitions;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.metadata.image.ClusterImage;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * OffsetDelete (key 47), version 0: deletes a group's offsets of topics that none of its members subscribes to
 * (KIP-496).
 */
public final class OffsetDeleteApi implements ApiHandler<OffsetDeleteRequestData, OffsetDeleteResponseData> {
    private final GroupCoordinators groups;
    private final MetadataCache images;

    public OffsetDeleteApi(GroupCoordinators groups, MetadataCache images) {
        this.groups = groups;
        this.images = images;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.OFFSET_DELETE;
    }

    @Override
    public void handle(ApiRequest<OffsetDeleteRequestData> request,
            Responder<OffsetDeleteResponseData> responder) {
        ClusterImage image = images.get();
        OffsetDeleteRequestData known = new OffsetDeleteRequestData().setGroupId(request.body().groupId());
        OffsetDeleteResponseData unknown = new OffsetDeleteResponseData();
        for (OffsetDeleteRequestTopic topic : request.body().topics())
            sort(image, topic, known, unknown);
        groups.<OffsetDeleteResponseData>submit(known.groupId(),
                (machine, step, callback) -> machine.offsets().delete(known, callback, step),
                error -> new OffsetDeleteResponseData().setErrorCode(error.code()),
                response -> responder
                        .respond(response.errorCode() == Errors.NONE.code() ? joined(response, unknown)
                                : response));
    }

    private static void sort(ClusterImage image, OffsetDeleteRequestTopic topic,
            OffsetDeleteRequestData known, OffsetDeleteResponseData unknown) {
        OffsetDeleteRequestTopic existing = new OffsetDeleteRequestTopic().setName(topic.name());
        OffsetDeleteResponseTopic missing = new OffsetDeleteResponseTopic().setName(topic.name());
        for (OffsetDeleteRequestPartition each : topic.partitions()) {
            if (RequestedPartitions.find(image, topic.name(), each.partitionIndex()) != null)
                existing.partitions().add(each);
            else
                missing.partitions().add(
                        new OffsetDeleteResponsePartition().setPartitionIndex(each.partitionIndex())
                                .setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code()));
        }
        if (!existing.partitions().isEmpty())
            known.topics().add(existing);
        if (!missing.partitions().isEmpty())
            unknown.topics().add(missing);
    }

    private static OffsetDeleteResponseData joined(OffsetDeleteResponseData response,
            OffsetDeleteResponseData unknown) {
        for (OffsetDeleteResponseTopic missing : unknown.topics()) {
            OffsetDeleteResponseTopic topicResponse = response.topics().find(missing.name());
            if (topicResponse == null)
                response.topics().add(missing.duplicate());
            else
                missing.partitions().forEach(each -> topicResponse.partitions().add(each.duplicate()));
        }
        return response;
    }
}
