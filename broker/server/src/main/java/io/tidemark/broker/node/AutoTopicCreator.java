package io.tidemark.broker.node;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.Forwarding;
import io.tidemark.broker.api.cluster.MetadataApi;
import io.tidemark.common.config.ConfigSource;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.GroupKeys;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.config.key.ShareGroupKeys;
import io.tidemark.common.config.key.TransactionKeys;
import io.tidemark.common.port.Outcome;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.kafka.common.config.TopicConfig;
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
 * Creates missing topics with the cluster's defaults, when clients request them ({@code auto.create.topics.enable})
 * or coordinators need them. Sends one request for a topic at a time. Safe on any thread.
 */
final class AutoTopicCreator implements MetadataApi.TopicCreation {
    private static final Logger LOG = LoggerFactory.getLogger(AutoTopicCreator.class);

    /** The most topics that are being created at the same time; a further one is created when a client retries. */
    private static final int MAX_PENDING = 100;

    private static final int TIMEOUT_MS = 10_000;
    private static final int DEFAULT = -1;
    private static final String OWN_PRINCIPAL = "User:tidemark-broker";
    private static final String FOR_EVER = "-1";

    private final boolean isOn;
    private final NodeConfig config;
    private final Forwarding forwarding;
    private final Set<String> pending = ConcurrentHashMap.newKeySet();

    AutoTopicCreator(NodeConfig config, Forwarding forwarding) {
        isOn = config.get(ReplicationKeys.AUTO_CREATE_TOPICS_ENABLE);
        this.config = config;
        this.forwarding = forwarding;
    }

    @Override
    public boolean isOn() {
        return isOn;
    }

    @Override
    public void create(Set<String> names, ApiRequest<?> request) {
        for (String name : names) {
            if (pending.size() < MAX_PENDING && pending.add(name))
                create(name, request);
        }
    }

    /** Starts to create the topic of a coordinator that this broker itself needs. */
    void createForBroker(String name) {
        if (pending.add(name))
            create(name, null);
    }

    private void create(String name, @Nullable ApiRequest<?> client) {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(TIMEOUT_MS);
        CreatableTopic topic = new CreatableTopic().setName(name).setNumPartitions(DEFAULT)
                .setReplicationFactor((short) DEFAULT);
        configs(name).forEach((key, value) -> topic.configs()
                .add(new CreatableTopicConfig().setName(key).setValue(value)));
        request.topics().add(topic);
        short version = ApiKeys.CREATE_TOPICS.latestVersion();
        Consumer<Outcome<ApiMessage>> done = outcome -> {
            pending.remove(name);
            logOutcome(name, outcome);
        };
        // All clients need the coordinators' topics, so these do not count towards the quota of the first one.
        if (client == null || Topic.isInternal(name))
            forwarding.forward(ApiKeys.CREATE_TOPICS, version, request,
                    client == null ? OWN_PRINCIPAL : client.principal().toString(), TIMEOUT_MS, done);
        else
            forwarding.forwardFor(client, ApiKeys.CREATE_TOPICS, version, request, TIMEOUT_MS, done);
    }

    /** Logs whether the topic exists now. Another broker may have created it at the same time. */
    private static void logOutcome(String name, Outcome<ApiMessage> outcome) {
        switch (outcome) {
            case Outcome.Answered<ApiMessage>(ApiMessage response) -> {
                for (CreatableTopicResult topic : ((CreateTopicsResponseData) response).topics())
                    logResult(topic);
            }
            case Outcome.NotDone<ApiMessage>(Errors error, String reason) -> logFailure(name, error, reason);
            case Outcome.Unknown<ApiMessage>(Errors error, String reason) -> logFailure(name, error, reason);
        }
    }

    private static void logResult(CreatableTopicResult topic) {
        Errors error = Errors.forCode(topic.errorCode());
        switch (error) {
            case NONE -> LOG.info("Auto-created topic {} with {} partitions and id {}",
                    topic.name(), topic.numPartitions(), topic.topicId());
            case TOPIC_ALREADY_EXISTS -> LOG.debug("Topic {} already exists", topic.name());
            default -> logFailure(topic.name(), error, topic.errorMessage());
        }
    }

    private static void logFailure(String name, Errors error, @Nullable String reason) {
        LOG.warn("Failed to auto-create topic {}: {}: {}", name, error, reason);
    }

    /**
     * Returns the configs of a coordinator's topic. Only the coordinator may compress its records. The topic is
     * compacted, since only the newest record of each key counts; but share coordinators delete obsolete records
     * themselves.
     */
    private Map<String, String> configs(String name) {
        Map<String, String> configs = new HashMap<>();
        if (name.equals(Topic.SHARE_GROUP_STATE_TOPIC_NAME)) {
            configs.put(TopicConfig.COMPRESSION_TYPE_CONFIG, "producer");
            configs.put(TopicConfig.RETENTION_MS_CONFIG, FOR_EVER);
            configs.put(TopicConfig.SEGMENT_BYTES_CONFIG,
                    Integer.toString(config.get(ShareGroupKeys.SHARE_COORDINATOR_STATE_TOPIC_SEGMENT_BYTES)));
            putMinIsr(ShareGroupKeys.SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR, configs);
            configs.put(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_DELETE);
            return configs;
        }
        if (name.equals(Topic.GROUP_METADATA_TOPIC_NAME)) {
            configs.put(TopicConfig.COMPRESSION_TYPE_CONFIG, "producer");
            configs.put(TopicConfig.SEGMENT_BYTES_CONFIG,
                    Integer.toString(config.get(GroupKeys.OFFSETS_TOPIC_SEGMENT_BYTES)));
        }
        if (name.equals(Topic.TRANSACTION_STATE_TOPIC_NAME)) {
            configs.put(TopicConfig.COMPRESSION_TYPE_CONFIG, "uncompressed");
            configs.put(TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG, "false");
            configs.put(TopicConfig.SEGMENT_BYTES_CONFIG,
                    Integer.toString(config.get(TransactionKeys.TRANSACTION_STATE_LOG_SEGMENT_BYTES)));
            putMinIsr(TransactionKeys.TRANSACTION_STATE_LOG_MIN_ISR, configs);
        }
        if (!configs.isEmpty())
            configs.put(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT);
        return configs;
    }

    /** Without the key, the topic has the default of all topics, which depends on its replicas. */
    private void putMinIsr(ConfigKey<Integer> key, Map<String, String> configs) {
        if (config.source(key) != ConfigSource.DEFAULT_CONFIG)
            configs.put(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, Integer.toString(config.get(key)));
    }
}
