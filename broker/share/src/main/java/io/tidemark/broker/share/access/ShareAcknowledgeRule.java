package io.tidemark.broker.share.access;

import io.tidemark.broker.access.AccessRule;
import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.access.TopicNames;
import io.tidemark.common.access.AccessRight;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.PartitionData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.ShareAcknowledgeTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/** ShareAcknowledge: needs Read on the group, and on the topics. */
public final class ShareAcknowledgeRule {
    private ShareAcknowledgeRule() {}

    public static AccessRule<?, ?> create(TopicNames names) {
        return new RequiredRights<>(ApiKeys.SHARE_ACKNOWLEDGE, ShareAcknowledgeRule::ofGroup,
                NamedResourcesRule.topics(ApiKeys.SHARE_ACKNOWLEDGE, AclOperation.READ,
                        new Requested<>(ShareAcknowledgeRequestData::topics,
                                (AcknowledgeTopic each) -> names.of(null, each.topicId())),
                        Answered.collection(ShareAcknowledgeResponseData::new,
                                ShareAcknowledgeResponseData::responses),
                        ShareAcknowledgeRule::refused)
                        .afterOthers(ShareAcknowledgeResponseData::errorCode));
    }

    /** The handler refuses a request without a group. */
    private static List<AccessRight> ofGroup(ShareAcknowledgeRequestData request) {
        return request.groupId() == null ? List.of()
                : List.of(new AccessRight(AclOperation.READ, ResourceType.GROUP, request.groupId()));
    }

    private static ShareAcknowledgeTopicResponse refused(AcknowledgeTopic topic, Errors error) {
        ShareAcknowledgeTopicResponse refused = new ShareAcknowledgeTopicResponse()
                .setTopicId(topic.topicId());
        topic.partitions().forEach(each -> refused.partitions()
                .add(new PartitionData().setPartitionIndex(each.partitionIndex())
                        .setErrorCode(error.code())));
        return refused;
    }
}
