package io.tidemark.common.config;

import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.InternalTopicKeys;
import io.tidemark.common.id.RegistryTopic;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import org.apache.kafka.common.internals.Topic;

/**
 * The replication factors of the topics in which brokers keep their own state. A factor that is set applies as it is;
 * only the default follows the number of brokers. New topics of clients get their factor by the same rule.
 */
public final class InternalTopics {
    private static final Map<String, ConfigKey<Integer>> FACTOR_KEYS = Map.of(
            Topic.GROUP_METADATA_TOPIC_NAME, InternalTopicKeys.OFFSETS_TOPIC_REPLICATION_FACTOR,
            Topic.TRANSACTION_STATE_TOPIC_NAME, InternalTopicKeys.TRANSACTION_STATE_LOG_REPLICATION_FACTOR,
            Topic.SHARE_GROUP_STATE_TOPIC_NAME,
            InternalTopicKeys.SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR,
            RegistryTopic.NAME, InternalTopicKeys.OFFSETS_TOPIC_REPLICATION_FACTOR,
            AuditTopic.NAME, InternalTopicKeys.OFFSETS_TOPIC_REPLICATION_FACTOR);

    public static final List<String> NAMES = FACTOR_KEYS.keySet().stream().sorted().toList();

    private InternalTopics() {}

    /** Returns whether only brokers write to a topic, and clients see it marked as internal. */
    public static boolean isInternal(String topic) {
        return Topic.isInternal(topic) || AuditTopic.is(topic);
    }

    /** Returns the key that sets the replication factor of one of the {@link #NAMES}. */
    public static ConfigKey<Integer> factorKey(String topic) {
        return Objects.requireNonNull(FACTOR_KEYS.get(topic), topic);
    }

    /** Returns the factor that a node sets for one of {@link #NAMES}; empty if it has the default. */
    public static OptionalInt configuredFactor(String topic, NodeConfig node) {
        return configured(factorKey(topic), node);
    }

    /** Returns the value of a key for a replication factor in a cluster with that many brokers. */
    public static int factor(ConfigKey<Integer> key, NodeConfig node, int brokers) {
        return configured(key, node).orElse(defaultFactor(brokers));
    }

    private static OptionalInt configured(ConfigKey<Integer> key, NodeConfig node) {
        return node.source(key) == ConfigSource.DEFAULT_CONFIG ? OptionalInt.empty()
                : OptionalInt.of(node.get(key));
    }

    public static int defaultFactor(int brokers) {
        return Math.clamp(brokers, 1, InternalTopicKeys.DEFAULT_FACTOR);
    }

    /** Returns the topics for which a node sets no factor. */
    public static List<String> withDefaultFactor(NodeConfig node) {
        return NAMES.stream().filter(each -> configuredFactor(each, node).isEmpty()).toList();
    }

    /** Returns the sentence that says what to do if there are too few brokers to create a topic. */
    public static String remedy(String topic) {
        return "Start more brokers, or lower " + factorKey(topic).name() + " and restart the nodes.";
    }
}
