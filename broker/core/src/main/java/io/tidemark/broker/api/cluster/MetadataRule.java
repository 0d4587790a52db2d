package io.tidemark.broker.api.cluster;

import io.tidemark.broker.access.TopicNames;
import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuthorizedOperations;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.api.TopicNameChecks;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * Metadata: everybody may find the brokers, but topics need Describe. If a request is for all topics, the others are
 * left out. A missing topic is created only for a client with Create on the cluster or on that topic. The response
 * tells what else the client may do, if it asks (KIP-430).
 *
 * @param createsTopics whether a request can create topics ({@code auto.create.topics.enable})
 */
record MetadataRule(TopicNames names, boolean createsTopics)
        implements
            AccessRule<MetadataRequestData, MetadataResponseData> {
    private static final short FIRST_WITH_ALL_AS_NULL = 1;
    private static final short FIRST_BY_ID = 12;

    @Override
    public AccessDecision<MetadataRequestData, MetadataResponseData> admit(
            ApiRequest<MetadataRequestData> request,
            ClientAccess access) {
        MetadataRequestData body = request.body();
        AccessDecision<MetadataRequestData, MetadataResponseData> decision = admitTopics(request, access);
        return body.includeTopicAuthorizedOperations() || body.includeClusterAuthorizedOperations()
                ? decision.changing(body, response -> withOperations(response, body, access.quietly()))
                : decision;
    }

    private AccessDecision<MetadataRequestData, MetadataResponseData> admitTopics(
            ApiRequest<MetadataRequestData> request, ClientAccess access) {
        List<MetadataRequestTopic> topics = request.body().topics();
        if (topics == null || (topics.isEmpty() && request.version() < FIRST_WITH_ALL_AS_NULL))
            return new AccessDecision.Restricted<>(request.body(),
                    response -> visible(response, access.quietly()));
        // The handler refuses such a request as a whole.
        if (request.version() < FIRST_BY_ID
                && topics.stream().anyMatch(each -> each.name() == null || hasId(each)))
            return new AccessDecision.Granted<>();
        boolean byId = topics.stream().anyMatch(MetadataRule::hasId);
        List<MetadataRequestTopic> permitted = new ArrayList<>(topics.size());
        List<MetadataResponseTopic> refused = new ArrayList<>();
        for (MetadataRequestTopic each : topics) {
            // The handler ignores names next to ids, but would serve them unchecked once all ids are refused.
            if (byId && !hasId(each))
                continue;
            MetadataResponseTopic refusal = refusal(each, request.body(), access);
            if (refusal == null)
                permitted.add(each);
            else
                refused.add(refusal);
        }
        return refused.isEmpty() ? new AccessDecision.Granted<>()
                : new AccessDecision.Restricted<>(request.body().duplicate().setTopics(permitted),
                        response -> with(refused, response, permitted.isEmpty()));
    }

    static boolean hasId(MetadataRequestTopic topic) {
        return !topic.topicId().equals(Uuid.ZERO_UUID);
    }

    private static MetadataResponseData visible(MetadataResponseData response, ClientAccess access) {
        response.topics()
                .removeIf(each -> !access.may(AclOperation.DESCRIBE, ResourceType.TOPIC, each.name()));
        return response;
    }

    /** @param isEmpty whether no topic was left for the handler, which may take that for a request for all topics */
    private static MetadataResponseData with(List<MetadataResponseTopic> refused,
            MetadataResponseData response,
            boolean isEmpty) {
        if (isEmpty)
            response.topics().clear();
        response.topics().addAll(refused);
        return response;
    }

    /** Returns the error for a topic; null if the client may describe it, and create it if it is missing. */
    private @Nullable MetadataResponseTopic refusal(MetadataRequestTopic topic, MetadataRequestData body,
            ClientAccess access) {
        String name = names.of(topic.name(), topic.topicId());
        if (name == null)
            return refusal(topic, Errors.UNKNOWN_TOPIC_ID);
        if (!access.may(AclOperation.DESCRIBE, ResourceType.TOPIC, name))
            return refusal(topic, Errors.TOPIC_AUTHORIZATION_FAILED);
        boolean creates = createsTopics && body.allowAutoTopicCreation()
                && names.images().get().topics().topic(name) == null;
        return !creates || access.quietly().mayOnCluster(AclOperation.CREATE)
                || access.may(AclOperation.CREATE, ResourceType.TOPIC, name) ? null
                        : refusal(topic, Errors.TOPIC_AUTHORIZATION_FAILED)
                                .setIsInternal(TopicNameChecks.isInternal(name));
    }

    private static MetadataResponseTopic refusal(MetadataRequestTopic topic, Errors error) {
        return new MetadataResponseTopic().setName(hasId(topic) ? null : topic.name())
                .setTopicId(topic.topicId())
                .setErrorCode(error.code());
    }

    private static MetadataResponseData withOperations(MetadataResponseData response,
            MetadataRequestData request,
            ClientAccess access) {
        if (request.includeClusterAuthorizedOperations())
            response.setClusterAuthorizedOperations(access.mayOnCluster(AclOperation.DESCRIBE)
                    ? access.permitted(AuthorizedOperations.ON_CLUSTER, ResourceType.CLUSTER,
                            Resource.CLUSTER_NAME)
                    : 0);
        if (request.includeTopicAuthorizedOperations()) {
            for (MetadataResponseTopic each : response.topics())
                each.setTopicAuthorizedOperations(operations(each.name(), access));
        }
        return response;
    }

    private static int operations(@Nullable String topic, ClientAccess access) {
        return topic == null ? AuthorizedOperations.NOT_REQUESTED
                : access.permitted(AuthorizedOperations.ON_TOPIC, ResourceType.TOPIC, topic);
    }
}
