package io.tidemark.broker.group.api;

import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuditRule;
import io.tidemark.broker.api.RequestedPartitions;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.metadata.image.ClusterImage;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;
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
public record OffsetDeleteApi(GroupCoordinators groups, MetadataCache images)
        implements
            ApiHandler<OffsetDeleteRequestData, OffsetDeleteResponseData> {
    @Override
    public ApiKeys key() {
        return ApiKeys.OFFSET_DELETE;
    }

    @Override
    public AccessRule<OffsetDeleteRequestData, OffsetDeleteResponseData> accessRule() {
        return new RequiredRights<>(request -> List.of(
                GroupRights.of(key(), request.groupId())),
                NamedResourcesRule.topics(AclOperation.READ,
                        new Requested<>(OffsetDeleteRequestData::topics, OffsetDeleteRequestTopic::name),
                        Answered.collection(OffsetDeleteResponseData::new, OffsetDeleteResponseData::topics),
                        OffsetDeleteApi::refused));
    }

    @Override
    public Optional<AuditRule<OffsetDeleteRequestData>> auditRule() {
        return Optional.of(request -> GroupRights.changeIn(request.groupId(),
                request.topics().stream().map(OffsetDeleteRequestTopic::name)));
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
                (machine, step, callback) -> machine.offsets().deletions().delete(known, callback, step),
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

    private static OffsetDeleteResponseTopic refused(OffsetDeleteRequestTopic topic, Errors error) {
        OffsetDeleteResponseTopic result = new OffsetDeleteResponseTopic().setName(topic.name());
        topic.partitions().forEach(each -> result.partitions().add(new OffsetDeleteResponsePartition()
                .setPartitionIndex(each.partitionIndex()).setErrorCode(error.code())));
        return result;
    }
}
