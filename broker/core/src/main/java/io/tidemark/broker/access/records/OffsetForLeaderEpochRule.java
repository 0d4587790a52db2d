package io.tidemark.broker.access.records;

import io.tidemark.broker.access.AccessDecision;
import io.tidemark.broker.access.AccessRule;
import io.tidemark.broker.access.ClientAccess;
import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.api.ApiRequest;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** OffsetForLeaderEpoch: needs Describe on the topics, or ClusterAction, which brokers have. */
final class OffsetForLeaderEpochRule
        implements
            AccessRule<OffsetForLeaderEpochRequestData, OffsetForLeaderEpochResponseData> {
    private final AccessRule<OffsetForLeaderEpochRequestData, OffsetForLeaderEpochResponseData> ofConsumers = NamedResourcesRule
            .topics(
                    ApiKeys.OFFSET_FOR_LEADER_EPOCH, AclOperation.DESCRIBE,
                    new Requested<>(OffsetForLeaderEpochRequestData::topics, OffsetForLeaderTopic::topic),
                    Answered.collection(OffsetForLeaderEpochResponseData::new,
                            OffsetForLeaderEpochResponseData::topics),
                    OffsetForLeaderEpochRule::refused);

    @Override
    public ApiKeys key() {
        return ApiKeys.OFFSET_FOR_LEADER_EPOCH;
    }

    @Override
    public AccessDecision<OffsetForLeaderEpochRequestData, OffsetForLeaderEpochResponseData> admit(
            ApiRequest<OffsetForLeaderEpochRequestData> request, ClientAccess access) {
        return access.quietly().mayOnCluster(AclOperation.CLUSTER_ACTION) ? new AccessDecision.Granted<>()
                : ofConsumers.admit(request, access);
    }

    private static OffsetForLeaderTopicResult refused(OffsetForLeaderTopic topic, Errors error) {
        return new OffsetForLeaderTopicResult().setTopic(topic.topic()).setPartitions(topic.partitions()
                .stream()
                .map(each -> new EpochEndOffset().setPartition(each.partition()).setErrorCode(error.code()))
                .toList());
    }
}
