package io.tidemark.broker.group.access;

import io.tidemark.broker.access.AccessRule;
import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.access.RequiredRights;
import io.tidemark.common.access.AccessRight;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/** Lists the access rules of the keys about the members and offsets of share groups. */
final class ShareGroupAccessRules {
    private ShareGroupAccessRules() {}

    /** Returns one rule for each key. */
    static List<AccessRule<?, ?>> all() {
        return List.of(
                RequiredRights.only(ApiKeys.SHARE_GROUP_HEARTBEAT,
                        (ShareGroupHeartbeatRequestData request) -> GroupAccessRules
                                .neededByMember(request.groupId(), request.subscribedTopicNames())),
                new DescribeShareGroupOffsetsRule(), alterOffsets(),
                deleteOffsets());
    }

    private static AccessRule<?, ?> alterOffsets() {
        return new RequiredRights<>(ApiKeys.ALTER_SHARE_GROUP_OFFSETS,
                request -> List.of(new AccessRight(AclOperation.READ, ResourceType.GROUP, request.groupId())),
                NamedResourcesRule.topics(ApiKeys.ALTER_SHARE_GROUP_OFFSETS, AclOperation.READ,
                        new Requested<>(AlterShareGroupOffsetsRequestData::topics,
                                AlterShareGroupOffsetsRequestTopic::topicName),
                        Answered.collection(AlterShareGroupOffsetsResponseData::new,
                                AlterShareGroupOffsetsResponseData::responses),
                        ShareGroupAccessRules::refused)
                        .afterOthers(AlterShareGroupOffsetsResponseData::errorCode));
    }

    private static AlterShareGroupOffsetsResponseTopic refused(AlterShareGroupOffsetsRequestTopic topic,
            Errors error) {
        return new AlterShareGroupOffsetsResponseTopic().setTopicName(topic.topicName())
                .setPartitions(topic.partitions().stream()
                        .map(each -> new AlterShareGroupOffsetsResponsePartition()
                                .setPartitionIndex(each.partitionIndex()).setErrorCode(error.code())
                                .setErrorMessage(error.message()))
                        .toList());
    }

    private static AccessRule<?, ?> deleteOffsets() {
        return new RequiredRights<>(ApiKeys.DELETE_SHARE_GROUP_OFFSETS,
                request -> List
                        .of(new AccessRight(AclOperation.DELETE, ResourceType.GROUP, request.groupId())),
                NamedResourcesRule.topics(ApiKeys.DELETE_SHARE_GROUP_OFFSETS, AclOperation.READ,
                        new Requested<>(DeleteShareGroupOffsetsRequestData::topics,
                                DeleteShareGroupOffsetsRequestTopic::topicName),
                        Answered.list(DeleteShareGroupOffsetsResponseData::new,
                                DeleteShareGroupOffsetsResponseData::responses,
                                DeleteShareGroupOffsetsResponseData::setResponses),
                        ShareGroupAccessRules::refused)
                        .afterOthers(DeleteShareGroupOffsetsResponseData::errorCode));
    }

    private static DeleteShareGroupOffsetsResponseTopic refused(DeleteShareGroupOffsetsRequestTopic topic,
            Errors error) {
        return new DeleteShareGroupOffsetsResponseTopic().setTopicName(topic.topicName())
                .setErrorCode(error.code()).setErrorMessage(error.message());
    }
}
