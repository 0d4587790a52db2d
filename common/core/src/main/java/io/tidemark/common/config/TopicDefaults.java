package io.tidemark.common.config;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.TopicKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The defaults of topic configs on one node: the dynamic config of the broker, or else of all brokers, or else the
 * node's file, or else the default (KIP-226); for {@code min.insync.replicas} only the dynamic config of all brokers,
 * or else the default. Immutable; replaced when any of these changes.
 */
public final class TopicDefaults {
    private final Map<String, List<TopicConfig.Synonym<?>>> synonyms = new HashMap<>();
    private final TopicConfig plain = TopicConfig.plain(this);

    /**
     * Combines the layers. Values that this node cannot parse are ignored.
     *
     * @param broker the dynamic configs of this broker, by the node's keys
     * @param cluster the dynamic configs of all brokers, by the node's keys
     */
    public TopicDefaults(NodeConfig node, Map<String, String> broker, Map<String, String> cluster) {
        for (ConfigKey<?> key : TopicKeys.TABLE.keys())
            synonyms.put(key.name(), List.copyOf(layers(key, node, broker, cluster)));
    }

    private static <T> List<TopicConfig.Synonym<T>> layers(ConfigKey<T> key, NodeConfig node,
            Map<String, String> broker, Map<String, String> cluster) {
        return key.synonym().map(ofNode -> ConfigSynonyms.ofBroker(ofNode, node, broker, cluster))
                .orElseGet(() -> List.of(ConfigSynonyms.defaultSynonym(key, node)));
    }

    /** The config of a topic, given its own values by the topic's keys. */
    public TopicConfig forTopic(Map<String, String> texts) {
        return texts.isEmpty() ? plain : TopicConfig.of(this, texts);
    }

    <T> T get(ConfigKey<T> key) {
        return synonyms(key).getFirst().value();
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // The values under a key's name have the key's type.
    <T> List<TopicConfig.Synonym<T>> synonyms(ConfigKey<T> key) {
        List<TopicConfig.Synonym<?>> found = synonyms.get(key.name());
        if (found == null)
            throw new IllegalArgumentException(key + " is not a topic's key");
        return (List) found;
    }
}
