package io.tidemark.controller.decision.topic;

import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.Decision;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Refusal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * Creates topics. The response has each topic's id, size and configs with their sources (KIP-525); the broker removes
 * what the client may not see. A request that is only validated assigns no ids.
 */
public final class CreateTopics implements Decision<CreateTopicsRequestData, CreateTopicsResponseData> {
    @Override
    public ControllerResult<CreateTopicsResponseData> decide(ClusterImage image,
            CreateTopicsRequestData request, DecisionContext context) {
        TopicCreation creation = new TopicCreation(image, context);
        CreateTopicsResponseData response = new CreateTopicsResponseData();
        Map<String, Integer> times = new HashMap<>();
        for (CreatableTopic topic : request.topics())
            times.merge(topic.name(), 1, Integer::sum);
        Set<String> answered = new HashSet<>();
        for (CreatableTopic topic : request.topics()) {
            if (!answered.add(topic.name()))
                continue;
            TopicCreation.Outcome outcome = times.getOrDefault(topic.name(), 0) > 1
                    ? new TopicCreation.Outcome.Refused(new Refusal(Errors.INVALID_REQUEST,
                            "The same topic is in the request more than once."))
                    : creation.create(topic);
            response.topics().add(result(topic.name(), outcome, creation, request.validateOnly()));
        }
        return request.validateOnly() ? ControllerResult.withoutRecords(response)
                : new ControllerResult<>(creation.records(), response);
    }

    private static CreatableTopicResult result(String name, TopicCreation.Outcome outcome,
            TopicCreation creation, boolean validateOnly) {
        CreatableTopicResult result = new CreatableTopicResult().setName(name);
        return switch (outcome) {
            case TopicCreation.Outcome.Refused(Refusal refusal) ->
                result.setErrorCode(refusal.error().code()).setErrorMessage(refusal.why());
            case TopicCreation.Outcome.Created created ->
                filled(result, created, creation).setTopicId(validateOnly ? Uuid.ZERO_UUID : created.id());
        };
    }

    private static CreatableTopicResult filled(CreatableTopicResult result,
            TopicCreation.Outcome.Created created, TopicCreation creation) {
        result.setErrorMessage(null)
                .setNumPartitions(created.partitions())
                .setReplicationFactor((short) created.replicationFactor());
        TopicConfig config = creation.configs().with(created.configs());
        for (ConfigKey<?> key : TopicKeys.all()) {
            if (config.lists(key))
                result.configs().add(new CreatableTopicConfigs()
                        .setName(key.name())
                        .setValue(value(config, key, created.replicationFactor()))
                        .setConfigSource(config.source(key).wireId()));
        }
        return result;
    }

    /**
     * Returns the value as text; for min.insync.replicas the resulting number, since its default is half of the
     * replicas.
     */
    private static <T> String value(TopicConfig config, ConfigKey<T> key, int replicationFactor) {
        return key.name().equals(TopicKeys.MIN_INSYNC_REPLICAS.name())
                ? Integer.toString(config.minInsyncReplicas(replicationFactor))
                : key.print(config.get(key));
    }
}
