package io.tidemark.broker.node;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.Forwarding;
import io.tidemark.broker.api.TopicCreationRights;
import io.tidemark.broker.group.api.InternalTopicCreation;
import io.tidemark.broker.group.topology.InternalTopic;
import io.tidemark.common.id.RestoredTopic;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the controllers create internal topics of Kafka Streams applications, when a member with the right to do so asks.
 * Members repeat their question until the topics are there. Safe on any thread.
 */
final class InternalTopicCreator implements InternalTopicCreation {
    private static final Logger LOG = LoggerFactory.getLogger(InternalTopicCreator.class);

    private static final int TIMEOUT_MS = 10_000;
    /** How long a topic is not tried again after it could not be created. */
    private static final long PAUSE_MS = 5_000;
    /** The most topics that are under way or have failed; others are created when a member asks again. */
    private static final int MAX_TOPICS = 10_000;
    private static final int DEFAULT = -1;

    /**
     * The last attempt to create a topic.
     *
     * @param untilMs when there may be another one
     * @param problem why it has failed; null while it is under way
     */
    private record Attempt(long untilMs, @Nullable String problem) {}

    private final Forwarding forwarding;
    private final TopicCreationRights rights;
    private final Clock clock;
    private final Map<String, Attempt> attempts = new ConcurrentHashMap<>();

    InternalTopicCreator(Forwarding forwarding, TopicCreationRights rights, Clock clock) {
        this.forwarding = forwarding;
        this.rights = rights;
        this.clock = clock;
    }

    @Override
    public @Nullable String create(List<InternalTopic> topics, ApiRequest<?> client) {
        Predicate<String> mayCreate = rights.of(client);
        List<String> refused = topics.stream().map(InternalTopic::name).filter(mayCreate.negate()).toList();
        if (!refused.isEmpty())
            return "The client is not authorized to create " + String.join(", ", refused) + ".";
        // A restore needs a right to the cluster, which only the rule of CreateTopics checks.
        if (topics.stream().anyMatch(each -> each.configs().containsKey(RestoredTopic.CONFIG)))
            return "An internal topic cannot have the config " + RestoredTopic.CONFIG + ".";
        long nowMs = nowMs();
        attempts.values().removeIf(each -> each.untilMs() <= nowMs);
        List<InternalTopic> due = topics.stream().filter(each -> begin(each.name(), nowMs)).toList();
        if (!due.isEmpty())
            send(due, client);
        String problems = topics.stream().map(each -> attempts.get(each.name())).filter(Objects::nonNull)
                .map(Attempt::problem).filter(Objects::nonNull).distinct().collect(Collectors.joining(" "));
        return problems.isEmpty() ? null : problems;
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos());
    }

    private boolean begin(String name, long nowMs) {
        return attempts.size() < MAX_TOPICS
                && attempts.putIfAbsent(name, new Attempt(nowMs + TIMEOUT_MS, null)) == null;
    }

    private void send(List<InternalTopic> topics, ApiRequest<?> client) {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(TIMEOUT_MS);
        for (InternalTopic each : topics) {
            CreatableTopic topic = new CreatableTopic().setName(each.name())
                    .setNumPartitions(each.partitions())
                    .setReplicationFactor(
                            each.replicationFactor() == 0 ? (short) DEFAULT : each.replicationFactor());
            each.configs().forEach((key, value) -> topic.configs()
                    .add(new CreatableTopicConfig().setName(key).setValue(value)));
            request.topics().add(topic);
        }
        forwarding.forwardFor(client, ApiKeys.CREATE_TOPICS, ApiKeys.CREATE_TOPICS.latestVersion(), request,
                TIMEOUT_MS, outcome -> finish(topics, outcome));
    }

    private void finish(List<InternalTopic> topics, Outcome<ApiMessage> outcome) {
        switch (outcome) {
            case Outcome.Answered<ApiMessage>(ApiMessage response) ->
                ((CreateTopicsResponseData) response).topics().forEach(each -> finish(each.name(),
                        Errors.forCode(each.errorCode()), each.errorMessage()));
            case Outcome.NotDone<ApiMessage>(Errors error, String reason) ->
                topics.forEach(each -> finish(each.name(), error, reason));
            case Outcome.Unknown<ApiMessage>(Errors error, String reason) ->
                topics.forEach(each -> finish(each.name(), error, reason));
        }
    }

    /** Another broker may have created the topic at the same time. */
    private void finish(String name, Errors error, @Nullable String reason) {
        if (error == Errors.NONE || error == Errors.TOPIC_ALREADY_EXISTS) {
            LOG.info("Internal topic {} of a Kafka Streams application exists", name);
            attempts.remove(name);
            return;
        }
        String problem = "Creating " + name + " failed: " + error + (reason == null ? "" : ": " + reason);
        LOG.warn("{}", problem);
        attempts.put(name, new Attempt(nowMs() + PAUSE_MS, problem));
    }
}
