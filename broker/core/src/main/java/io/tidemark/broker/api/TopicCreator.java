package io.tidemark.broker.api;

import io.tidemark.broker.peer.RetryPolicy;
import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.id.AutomaticLetterTopic;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.task.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the topics that no CreateTopics request asks for: missing topics of clients, and those that a feature needs.
 * Safe on any thread.
 */
public final class TopicCreator {
    /** How long the controllers may take, in milliseconds. */
    public static final int TIMEOUT_MS = 10_000;

    /** As the number of partitions or replicas, selects the cluster's default. */
    public static final short DEFAULT = -1;

    /** The most missing topics that are being created at the same time; a further one is created on a retry. */
    private static final int MAX_PENDING = 100;
    /** The principal of what the broker requests for itself. */
    public static final String OWN_PRINCIPAL = "User:tidemark-broker";
    private static final Logger LOG = LoggerFactory.getLogger(TopicCreator.class);

    /**
     * The result for one topic.
     *
     * @param isAnswered whether the active controller has decided it
     */
    public record Result(String topic, Errors error, @Nullable String reason, boolean isAnswered) {
        /** Returns whether the topic exists now. Another broker may have created it at the same time. */
        public boolean exists() {
            return error == Errors.NONE || error == Errors.TOPIC_ALREADY_EXISTS;
        }

        /** Returns whether another attempt would fail as well. */
        public boolean isRefused() {
            return isAnswered && !exists() && !RetryPolicy.isRetriable(error);
        }

        private boolean isShortage() {
            return error == Errors.INVALID_REPLICATION_FACTOR && InternalTopics.NAMES.contains(topic);
        }

        /** Describes a failure. */
        public String problem() {
            return "Failed to create topic " + topic + ": " + error + (reason == null ? "" : ": " + reason)
                    + (isShortage() ? " " + InternalTopics.remedy(topic) : "");
        }
    }

    private record Definition(short replicas, Map<String, String> configs) {
        static final Definition DEFAULTS = new Definition(DEFAULT, Map.of());

        /** A reader may ask for a dead-letter topic before its first letter. */
        static final Definition OF_LETTERS = new Definition(DEFAULT, AutomaticLetterTopic.CONFIGS);
    }

    private final Forwarding forwarding;
    private final Map<String, Definition> internal = new ConcurrentHashMap<>();
    private final Set<String> pending = ConcurrentHashMap.newKeySet();

    /** Why the brokers did not suffice, by internal topic. Replaced to clear it, which discards late results too. */
    private volatile Map<String, String> shortages = new ConcurrentHashMap<>();

    public TopicCreator(Forwarding forwarding) {
        this.forwarding = forwarding;
    }

    /** Describes a topic to create. */
    public static CreatableTopic topic(String name, int partitions, short replicas,
            Map<String, String> configs) {
        CreatableTopic topic = new CreatableTopic().setName(name).setNumPartitions(partitions)
                .setReplicationFactor(replicas);
        new TreeMap<>(configs).forEach(
                (key, value) -> topic.configs().add(new CreatableTopicConfig().setName(key).setValue(value)));
        return topic;
    }

    /**
     * Sets what an internal topic is created with. Called before the broker serves.
     *
     * @param node if it sets no replication factor for the topic, the active controller chooses one
     */
    public void defineInternal(String name, NodeConfig node, Map<String, String> configs) {
        internal.put(name, new Definition((short) InternalTopics.configuredFactor(name, node).orElse(DEFAULT),
                Map.copyOf(configs)));
    }

    /** Returns why there were too few brokers for an internal topic, if an attempt has failed for that reason. */
    public Optional<String> shortage(String name) {
        return Optional.ofNullable(shortages.get(name));
    }

    /** Forgets the shortages if brokers, cordons or the active controller may have changed. */
    public void onDelta(ClusterDelta delta) {
        if (!delta.brokers().isEmpty() || !delta.configs().isEmpty() || delta.quorumChanged())
            shortages = new ConcurrentHashMap<>();
    }

    /**
     * Starts to create a topic with the cluster's defaults, unless that is under way. The caller has to retry.
     *
     * @param client the request that needs it; null if the broker itself does
     */
    public void createMissing(String name, @Nullable ApiRequest<?> client) {
        if ((client != null && pending.size() >= MAX_PENDING) || !pending.add(name))
            return;
        Definition definition = internal.getOrDefault(name,
                AutomaticLetterTopic.parse(name).isPresent() ? Definition.OF_LETTERS : Definition.DEFAULTS);
        create(List.of(topic(name, DEFAULT, definition.replicas(), definition.configs())), client,
                result -> {
                    pending.remove(name);
                    if (!result.exists() && !result.isShortage())
                        LOG.warn("{}", result.problem());
                });
    }

    /**
     * Creates topics in one request.
     *
     * @param client the request that needs them; null if the broker itself does
     * @param done is called once for each topic, on any thread
     */
    public void create(List<CreatableTopic> topics, @Nullable ApiRequest<?> client, Consumer<Result> done) {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(TIMEOUT_MS);
        request.topics().addAll(topics);
        short version = ApiKeys.CREATE_TOPICS.latestVersion();
        Map<String, String> known = shortages;
        Consumer<Outcome<ApiMessage>> callback = outcome -> results(topics, outcome).forEach(result -> {
            // Clients retry many times a second, so only the first refusal is logged.
            if (result.isShortage() && known.put(result.topic(), String.valueOf(result.reason())) == null)
                LOG.warn("{}", result.problem());
            done.accept(result);
        });
        // All clients need the coordinators' topics, so these do not count towards the quota of the first one.
        if (client == null || topics.stream().allMatch(each -> Topic.isInternal(each.name())))
            forwarding.forward(ApiKeys.CREATE_TOPICS, version, request,
                    client == null ? OWN_PRINCIPAL : AccessSettings.plain(client.principal()).toString(),
                    TIMEOUT_MS, callback);
        else
            forwarding.forwardFor(client, ApiKeys.CREATE_TOPICS, version, request, TIMEOUT_MS, callback);
    }

    private static Stream<Result> results(List<CreatableTopic> topics, Outcome<ApiMessage> outcome) {
        return switch (outcome) {
            case Outcome.Answered<ApiMessage>(ApiMessage response) ->
                ((CreateTopicsResponseData) response).topics().stream().map(TopicCreator::logged);
            case Outcome.NotDone<ApiMessage>(Errors error, String reason) ->
                topics.stream().map(each -> new Result(each.name(), error, reason, false));
            case Outcome.Unknown<ApiMessage>(Errors error, String reason) ->
                topics.stream().map(each -> new Result(each.name(), error, reason, false));
        };
    }

    private static Result logged(CreatableTopicResult topic) {
        Errors error = Errors.forCode(topic.errorCode());
        if (error == Errors.NONE)
            LOG.info("Auto-created topic {} with {} partitions and id {}", topic.name(),
                    topic.numPartitions(), topic.topicId());
        return new Result(topic.name(), error, topic.errorMessage(), true);
    }
}
