package io.tidemark.broker.api.cluster;

import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.ApiOperations;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * DeleteTopics: needs Delete on the cluster or on the topic.
 *
 * <table>
 * <caption>Errors without that right</caption>
 * <tr><td>UNKNOWN_TOPIC_OR_PARTITION</td><td>the client may describe a topic of that name, and there is none</td></tr>
 * <tr><td>UNKNOWN_TOPIC_ID</td><td>no topic has that id</td></tr>
 * <tr><td>TOPIC_AUTHORIZATION_FAILED</td><td>otherwise; the name of a topic that was requested by its id is returned
 * only to clients that may describe it</td></tr>
 * </table>
 *
 * <p>An id that this broker does not know is not forwarded: the controller may know it already, but not the client's
 * rights.
 */
record DeleteTopicsRule(Supplier<ClusterImage> images)
        implements
            AccessRule<DeleteTopicsRequestData, DeleteTopicsResponseData> {
    private static final AclOperation OPERATION = ApiOperations.of(ApiKeys.DELETE_TOPICS);

    @Override
    public AccessDecision<DeleteTopicsRequestData, DeleteTopicsResponseData> admit(
            ApiRequest<DeleteTopicsRequestData> request, ClientAccess access) {
        if (access.quietly().mayOnCluster(OPERATION))
            return new AccessDecision.Granted<>();
        ClusterImage image = images.get();
        List<DeletableTopicResult> refused = new ArrayList<>();
        DeleteTopicsRequestData permitted = request.body().duplicate();
        permitted.topicNames().removeIf(name -> isRefused(byName(name, image, access), refused));
        permitted.topics().removeIf(each -> isRefused(byState(each, image, access), refused));
        if (refused.isEmpty())
            return new AccessDecision.Granted<>();
        return permitted.topicNames().isEmpty() && permitted.topics().isEmpty()
                ? new AccessDecision.Refused<>(with(new DeleteTopicsResponseData(), refused))
                : new AccessDecision.Restricted<>(permitted, response -> with(response, refused));
    }

    private static boolean isRefused(@Nullable DeletableTopicResult result,
            List<DeletableTopicResult> refused) {
        return result != null && refused.add(result);
    }

    private static DeleteTopicsResponseData with(DeleteTopicsResponseData response,
            List<DeletableTopicResult> refused) {
        response.responses().addAll(refused);
        return response;
    }

    /** Returns the error for an entry; null if the controller decides about it. */
    private static @Nullable DeletableTopicResult byState(DeleteTopicState state, ClusterImage image,
            ClientAccess access) {
        String name = state.name();
        if (name != null)
            return byName(name, image, access);
        if (state.topicId().equals(Uuid.ZERO_UUID))
            return null;
        TopicImage topic = image.topics().topic(state.topicId());
        DeletableTopicResult result = new DeletableTopicResult().setName(null).setTopicId(state.topicId());
        if (topic == null)
            return result.setErrorCode(Errors.UNKNOWN_TOPIC_ID.code())
                    .setErrorMessage("No topic with this id exists.");
        ClientAccess quiet = access.quietly();
        if (quiet.may(OPERATION, ResourceType.TOPIC, topic.name()))
            return null;
        AccessRight missing = new AccessRight(OPERATION, ResourceType.TOPIC, topic.name());
        return quiet.may(AclOperation.DESCRIBE, ResourceType.TOPIC, topic.name())
                ? refusal(result.setName(topic.name()), missing, topic.name(), access)
                : refusal(result, missing, state.topicId().toString(), access);
    }

    private static @Nullable DeletableTopicResult byName(String name, ClusterImage image,
            ClientAccess access) {
        ClientAccess quiet = access.quietly();
        boolean isVisible = quiet.may(AclOperation.DESCRIBE, ResourceType.TOPIC, name);
        boolean mayDelete = quiet.may(OPERATION, ResourceType.TOPIC, name);
        if (isVisible && mayDelete)
            return null;
        DeletableTopicResult result = new DeletableTopicResult().setName(name);
        if (isVisible && image.topics().topic(name) == null)
            return result.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code())
                    .setErrorMessage("The topic does not exist.");
        AclOperation missing = mayDelete ? AclOperation.DESCRIBE : OPERATION;
        return refusal(result, new AccessRight(missing, ResourceType.TOPIC, name), name, access);
    }

    /** @param shown the topic's name, or the id that the client knows it by */
    private static DeletableTopicResult refusal(DeletableTopicResult result, AccessRight missing,
            String shown,
            ClientAccess access) {
        access.onDenied().accept(missing);
        return result.setErrorCode(missing.error().code()).setErrorMessage(
                new AccessRight(missing.operation(), missing.type(), shown).missingFor(access.principal()));
    }
}
