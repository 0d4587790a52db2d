package io.tidemark.broker.api.cluster;

import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.ApiOperations;
import io.tidemark.common.id.RestoredTopic;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/**
 * CreateTopics: needs Create on the cluster or on the topic. The new topic's size and configs are returned only with
 * DescribeConfigs on the topic (KIP-525). Restoring a topic also needs Alter on the cluster: it takes over whatever the
 * remote storage has under a topic id.
 */
final class CreateTopicsRule implements AccessRule<CreateTopicsRequestData, CreateTopicsResponseData> {
    private static final AclOperation OPERATION = ApiOperations.of(ApiKeys.CREATE_TOPICS);
    private static final int UNKNOWN = -1;
    private static final AccessRight RESTORE = AccessRight.onCluster(AclOperation.ALTER);

    @Override
    public AccessDecision<CreateTopicsRequestData, CreateTopicsResponseData> admit(
            ApiRequest<CreateTopicsRequestData> request, ClientAccess access) {
        boolean mayCreateAll = access.quietly().mayOnCluster(OPERATION);
        Map<String, AccessRight> refused = new LinkedHashMap<>();
        Set<String> concealed = new LinkedHashSet<>();
        for (CreatableTopic each : request.body().topics()) {
            if (!mayCreateAll && !access.may(OPERATION, ResourceType.TOPIC, each.name()))
                refused.put(each.name(),
                        new AccessRight(OPERATION, ResourceType.TOPIC, each.name()));
            else if (isRestore(each) && !access.has(RESTORE))
                refused.put(each.name(), RESTORE);
            else if (!access.quietly().may(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, each.name()))
                concealed.add(each.name());
        }
        if (refused.isEmpty() && concealed.isEmpty())
            return new AccessDecision.Granted<>();
        CreateTopicsRequestData permitted = request.body().duplicate();
        permitted.topics().removeIf(each -> refused.containsKey(each.name()));
        if (permitted.topics().isEmpty())
            return new AccessDecision.Refused<>(withRefused(new CreateTopicsResponseData(), refused, access));
        return new AccessDecision.Restricted<>(permitted, response -> {
            response.topics().stream().filter(each -> concealed.contains(each.name()))
                    .forEach(CreateTopicsRule::conceal);
            return withRefused(response, refused, access);
        });
    }

    private static boolean isRestore(CreatableTopic topic) {
        return topic.configs().stream().anyMatch(each -> each.name().equals(RestoredTopic.CONFIG));
    }

    private static void conceal(CreatableTopicResult created) {
        if (created.errorCode() == Errors.NONE.code())
            created.setNumPartitions(UNKNOWN).setReplicationFactor((short) UNKNOWN).setConfigs(List.of())
                    .setTopicConfigErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
    }

    private static CreateTopicsResponseData withRefused(CreateTopicsResponseData response,
            Map<String, AccessRight> refused, ClientAccess access) {
        refused.forEach((name, missing) -> response.topics().add(new CreatableTopicResult().setName(name)
                .setErrorCode(missing.error().code())
                .setErrorMessage(missing.missingFor(access.principal()))));
        return response;
    }
}
