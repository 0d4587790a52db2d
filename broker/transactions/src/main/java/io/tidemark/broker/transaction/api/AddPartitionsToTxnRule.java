package io.tidemark.broker.transaction.api;

import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.access.TopicNames;
import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.api.RequestedPartitions;
import io.tidemark.broker.api.TopicNameChecks;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.metadata.image.ClusterImage;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/**
 * AddPartitionsToTxn: producers (before version 4) need Write on the transactional id and on the topics, and may not
 * add internal topics; if one partition is refused, none is added. Brokers need ClusterAction.
 */
final class AddPartitionsToTxnRule
        implements
            AccessRule<AddPartitionsToTxnRequestData, AddPartitionsToTxnResponseData> {
    /** The first version that brokers send, and clients do not (KIP-890). */
    static final short FIRST_OF_BROKERS = 4;

    private final TopicNames names;

    AddPartitionsToTxnRule(TopicNames names) {
        this.names = names;
    }

    @Override
    public AccessDecision<AddPartitionsToTxnRequestData, AddPartitionsToTxnResponseData> admit(
            ApiRequest<AddPartitionsToTxnRequestData> request, ClientAccess access) {
        boolean isBroker = request.version() >= FIRST_OF_BROKERS;
        AccessRight needed = isBroker ? AccessRight.onCluster(AclOperation.CLUSTER_ACTION)
                : TransactionRights.write(request.body().v3AndBelowTransactionalId());
        if (!access.has(needed))
            return RequiredRights.refusal(request, access, needed);
        return isBroker ? new AccessDecision.Granted<>() : admitTopics(request.body(), access);
    }

    private AccessDecision<AddPartitionsToTxnRequestData, AddPartitionsToTxnResponseData> admitTopics(
            AddPartitionsToTxnRequestData body, ClientAccess access) {
        Set<String> refused = new HashSet<>();
        for (AddPartitionsToTxnTopic each : body.v3AndBelowTopics()) {
            if (TopicNameChecks.isInternal(each.name())
                    || !access.may(AclOperation.WRITE, ResourceType.TOPIC, each.name()))
                refused.add(each.name());
        }
        if (refused.isEmpty())
            return new AccessDecision.Granted<>();
        ClusterImage image = names.images().get();
        AddPartitionsToTxnResponseData response = new AddPartitionsToTxnResponseData();
        for (AddPartitionsToTxnTopic topic : body.v3AndBelowTopics()) {
            AddPartitionsToTxnTopicResult result = new AddPartitionsToTxnTopicResult().setName(topic.name());
            for (int partition : topic.partitions()) {
                boolean exists = RequestedPartitions.find(image, topic.name(), partition) != null;
                Errors error = refused.contains(topic.name()) ? Errors.TOPIC_AUTHORIZATION_FAILED
                        : exists ? Errors.OPERATION_NOT_ATTEMPTED : Errors.UNKNOWN_TOPIC_OR_PARTITION;
                result.resultsByPartition()
                        .add(new AddPartitionsToTxnPartitionResult().setPartitionIndex(partition)
                                .setPartitionErrorCode(error.code()));
            }
            response.resultsByTopicV3AndBelow().add(result);
        }
        return new AccessDecision.Refused<>(response);
    }
}
