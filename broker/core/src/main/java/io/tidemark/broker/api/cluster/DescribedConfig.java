package io.tidemark.broker.api.cluster;

import io.tidemark.common.config.ConfigSource;
import io.tidemark.common.config.ConfigSynonyms;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.TopicConfig.Synonym;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.config.key.Scope;
import io.tidemark.common.config.key.TopicKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;

/**
 * The description of one config: its effective value, and its synonyms (KIP-226).
 *
 * @param name the config's name, with the listener's prefix where it is set for one listener
 * @param value empty for a secret, and where there is none
 * @param source of the value
 * @param synonyms all places that set a value, the effective one first
 */
record DescribedConfig<T>(String name, ConfigKey<T> key, Optional<String> value, ConfigSource source,
        List<Synonym<T>> synonyms) {

    /**
     * Describes a topic's config. Where {@code min.insync.replicas} is not set, it is half of the topic's replicas.
     */
    static <T> DescribedConfig<T> ofTopic(ConfigKey<T> key, TopicConfig config, int replicas) {
        List<Synonym<T>> origins = config.synonyms(key);
        Synonym<T> effective = origins.getFirst();
        Optional<String> half = key.name().equals(TopicKeys.MIN_INSYNC_REPLICAS.name())
                ? Optional.of(Integer.toString(TopicConfig.half(replicas)))
                : Optional.empty();
        return new DescribedConfig<>(key.name(), key, key.reportedValue(effective.value()).or(() -> half),
                effective.source(),
                origins.stream().filter(each -> isSynonym(key, each, origins))
                        .map(each -> each.text().isPresent() ? each
                                : new Synonym<>(each.source(), each.name(), each.value(), half))
                        .toList());
    }

    /**
     * Like Kafka, lists a default value only if the broker config that is the synonym of the topic's config has that
     * name.
     */
    private static <T> boolean isSynonym(ConfigKey<T> key, Synonym<T> origin, List<Synonym<T>> origins) {
        return origin.source() != ConfigSource.DEFAULT_CONFIG || key.synonym().map(ConfigKey::name)
                .filter(name -> origins.stream().anyMatch(each -> each.name().equals(name))).isPresent();
    }

    /** Describes a broker's config. It has no value if only configs are set that it falls back to. */
    static <T> DescribedConfig<T> ofBroker(ConfigKey<T> key, NodeConfig node, Map<String, String> own,
            Map<String, String> cluster) {
        return of(key.name(), key, ConfigSynonyms.ofBroker(key, node, own, cluster).stream()
                .dropWhile(each -> !each.name().equals(key.name())).toList());
    }

    /** Describes {@code default.replication.factor} as it applies now, since tools create topics with that value. */
    static DescribedConfig<Integer> ofDefaultFactor(NodeConfig node, int brokers) {
        ConfigKey<Integer> key = ReplicationKeys.DEFAULT_REPLICATION_FACTOR;
        int standard = InternalTopics.defaultFactor(brokers);
        return of(key.name(), key, ConfigSynonyms.ofBroker(key, node, Map.of(), Map.of()).stream()
                .map(each -> each.source() != ConfigSource.DEFAULT_CONFIG ? each
                        : new Synonym<>(each.source(), each.name(), standard, key.reportedValue(standard)))
                .toList());
    }

    /** Describes a broker's config that is set for one listener. */
    static <T> DescribedConfig<T> ofListener(String name, ConfigKey<T> key, NodeConfig node,
            Map<String, String> own, Map<String, String> cluster) {
        return of(name, key, ConfigSynonyms.ofListener(name, key, node, own, cluster));
    }

    /** Describes a cluster default: only what is set for all brokers at run time. */
    static <T> DescribedConfig<T> ofAllBrokers(ConfigKey<T> key, NodeConfig node,
            Map<String, String> cluster) {
        return of(key.name(), key, ConfigSynonyms.ofBroker(key, node, Map.of(), cluster).stream()
                .filter(each -> each.source() == ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG).toList());
    }

    /** Describes a config of a group or of a client metrics subscription. */
    static <T> DescribedConfig<T> ofResource(ConfigKey<T> key, NodeConfig node, ConfigSource source,
            Map<String, String> set, Map<String, String> own, Map<String, String> cluster) {
        DescribedConfig<T> all = of(key.name(), key,
                ConfigSynonyms.ofResource(key, node, source, set, own, cluster));
        return key.scope() != Scope.CLIENT_METRICS ? all
                : new DescribedConfig<>(all.name, key, all.value, all.source, all.synonyms.stream()
                        .filter(each -> each.source() != ConfigSource.DEFAULT_CONFIG).toList());
    }

    private static <T> DescribedConfig<T> of(String name, ConfigKey<T> key, List<Synonym<T>> origins) {
        if (origins.isEmpty())
            return new DescribedConfig<>(name, key, Optional.empty(), ConfigSource.DEFAULT_CONFIG, List.of());
        Synonym<T> effective = origins.getFirst();
        return new DescribedConfig<>(name, key, key.reportedValue(effective.value()), effective.source(),
                origins.stream()
                        .filter(each -> each.source() != ConfigSource.DEFAULT_CONFIG
                                || each.text().isPresent())
                        .toList());
    }

    DescribeConfigsResourceResult toResult(boolean withSynonyms, boolean withDocumentation) {
        DescribeConfigsResourceResult result = new DescribeConfigsResourceResult().setName(name)
                .setValue(value.orElse(null))
                .setReadOnly(key.scope() == Scope.FILE)
                .setConfigSource(source.wireId())
                .setIsSensitive(key.isSecret())
                .setConfigType(key.type().kafkaType().wireId())
                .setDocumentation(withDocumentation ? key.documentation() : null);
        if (withSynonyms)
            synonyms.forEach(each -> result.synonyms().add(new DescribeConfigsSynonym().setName(each.name())
                    .setValue(each.text().orElse(null)).setSource(each.source().wireId())));
        return result;
    }
}
