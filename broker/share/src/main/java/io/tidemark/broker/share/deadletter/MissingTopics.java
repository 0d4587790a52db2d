package io.tidemark.broker.share.deadletter;

import io.tidemark.broker.api.Forwarding;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.port.Outcome;
import io.tidemark.common.port.Shard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates missing dead-letter topics with the cluster's defaults, while their letters wait. Owned by the shard. */
final class MissingTopics {
    /** Delay after a request, in milliseconds: a new topic is in this broker's metadata a moment later. */
    static final int RETRY_MS = 200;

    private static final int TIMEOUT_MS = 10_000;
    private static final int DEFAULT = -1;
    private static final String PRINCIPAL = "User:ANONYMOUS";
    private static final Logger LOG = LoggerFactory.getLogger(MissingTopics.class);

    /** Receives letters that no longer wait. Called on the shard. */
    interface Listener {
        /** The topic may exist now. */
        void retry(PendingLetters letters);

        /** The controllers refuse the topic. */
        void refused(PendingLetters letters, String why);
    }

    private final Shard shard;
    private final Forwarding forwarding;
    private final Listener listener;
    private final Map<String, List<PendingLetters>> waiting = new HashMap<>();

    MissingTopics(Shard shard, Forwarding forwarding, Listener listener) {
        this.shard = shard;
        this.forwarding = forwarding;
        this.listener = listener;
    }

    void add(String topic, PendingLetters letters) {
        List<PendingLetters> known = waiting.get(topic);
        if (known != null) {
            known.add(letters);
            return;
        }
        waiting.put(topic, new ArrayList<>(List.of(letters)));
        forwarding.forward(ApiKeys.CREATE_TOPICS, ApiKeys.CREATE_TOPICS.latestVersion(), request(topic),
                PRINCIPAL, TIMEOUT_MS,
                outcome -> {
                    Optional<String> refusal = refusal(topic, outcome);
                    shard.schedule(RETRY_MS, () -> end(topic, refusal));
                });
    }

    private static CreateTopicsRequestData request(String topic) {
        CreatableTopic wanted = new CreatableTopic().setName(topic).setNumPartitions(DEFAULT)
                .setReplicationFactor((short) DEFAULT);
        wanted.configs().add(new CreatableTopicConfig()
                .setName(TopicKeys.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE.name()).setValue("true"));
        wanted.configs().add(new CreatableTopicConfig().setName(TopicKeys.MESSAGE_TIMESTAMP_TYPE.name())
                .setValue("CreateTime"));
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(TIMEOUT_MS);
        request.topics().add(wanted);
        return request;
    }

    /** Returns why the controllers will never create the topic; empty if it exists, or another attempt may succeed. */
    private static Optional<String> refusal(String topic, Outcome<ApiMessage> outcome) {
        if (!(outcome instanceof Outcome.Answered<ApiMessage>(CreateTopicsResponseData response)))
            return Optional.empty();
        CreatableTopicResult result = response.topics().iterator().next();
        Errors error = Errors.forCode(result.errorCode());
        if (error == Errors.NONE)
            LOG.info("Created topic {} with {} partitions for the dead letters of share groups", topic,
                    result.numPartitions());
        boolean isFinal = error != Errors.NONE && error != Errors.TOPIC_ALREADY_EXISTS
                && !(error.exception() instanceof RetriableException);
        return isFinal ? Optional.of("Failed to create topic %s: %s: %s".formatted(topic, error,
                result.errorMessage())) : Optional.empty();
    }

    private void end(String topic, Optional<String> refusal) {
        List<PendingLetters> letters = waiting.remove(topic);
        if (letters != null)
            letters.forEach(each -> refusal.ifPresentOrElse(why -> listener.refused(each, why),
                    () -> listener.retry(each)));
    }

    @Override
    public String toString() {
        return waiting.size() + " missing topics";
    }
}
