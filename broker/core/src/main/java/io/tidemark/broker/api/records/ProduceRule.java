package io.tidemark.broker.api.records;

import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.access.TopicNames;
import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.produce.BatchFrame;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Produce: needs Write on the topics, and for transactional records on the transactional id. A client that awaits no
 * response (acks=0) learns of a refusal because its connection is closed.
 */
final class ProduceRule implements AccessRule<ProduceRequestData, ProduceResponseData> {
    private final AccessRule<ProduceRequestData, ProduceResponseData> topics;

    ProduceRule(TopicNames names) {
        topics = NamedResourcesRule.topics(AclOperation.WRITE,
                new Requested<>(ProduceRequestData::topicData, each -> names.of(each.name(), each.topicId())),
                Answered.collection(ProduceResponseData::new, ProduceResponseData::responses),
                ProduceRule::refused);
    }

    @Override
    public AccessDecision<ProduceRequestData, ProduceResponseData> admit(
            ApiRequest<ProduceRequestData> request,
            ClientAccess access) {
        ProduceRequestData body = request.body();
        AccessDecision<ProduceRequestData, ProduceResponseData> decision = mayWriteTransaction(body, access)
                ? topics.admit(request, access)
                : refused(body);
        if (body.acks() != 0)
            return decision;
        return switch (decision) {
            case AccessDecision.Refused<ProduceRequestData, ProduceResponseData> _ ->
                new AccessDecision.Unanswerable<>(new ProduceRequestData().setAcks(body.acks()));
            case AccessDecision.Restricted<ProduceRequestData, ProduceResponseData>(ProduceRequestData permitted, _) ->
                new AccessDecision.Unanswerable<>(permitted);
            case AccessDecision.Granted<ProduceRequestData, ProduceResponseData> granted -> granted;
            case AccessDecision.Unanswerable<ProduceRequestData, ProduceResponseData> unanswerable ->
                unanswerable;
        };
    }

    private static boolean mayWriteTransaction(ProduceRequestData body, ClientAccess access) {
        String id = body.transactionalId();
        return id == null || !isTransactional(body)
                || access.may(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, id);
    }

    /** Returns whether any batch of the request is transactional. */
    static boolean isTransactional(ProduceRequestData body) {
        for (TopicProduceData topic : body.topicData()) {
            for (PartitionProduceData partition : topic.partitionData()) {
                if (BatchFrame.isTransactional(partition.records()))
                    return true;
            }
        }
        return false;
    }

    private static AccessDecision<ProduceRequestData, ProduceResponseData> refused(ProduceRequestData body) {
        ProduceResponseData response = new ProduceResponseData();
        body.topicData().forEach(
                each -> response.responses()
                        .add(refused(each, Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED)));
        return new AccessDecision.Refused<>(response);
    }

    private static TopicProduceResponse refused(TopicProduceData topic, Errors error) {
        return new TopicProduceResponse().setName(topic.name()).setTopicId(topic.topicId())
                .setPartitionResponses(topic.partitionData().stream()
                        .map(each -> new PartitionProduceResponse().setIndex(each.index())
                                .setErrorCode(error.code())
                                .setBaseOffset(ProduceResponse.INVALID_OFFSET)
                                .setLogStartOffset(ProduceResponse.INVALID_OFFSET))
                        .toList());
    }
}
