package io.tidemark.cli.configs;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines.Key;
import io.tidemark.common.admin.text.Wording;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSynonym;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** Reads settings, and formats them for the operator. Secret values are replaced. */
public final class ResourceConfigs {
    static final String HIDDEN = "(hidden)";

    private ResourceConfigs() {}

    /** Reads all settings of a resource, by name. */
    static Map<String, ConfigEntry> read(ClusterClient clusterClient, ConfigResource resource)
            throws CommandException {
        if ((resource.type() == ConfigResource.Type.BROKER
                || resource.type() == ConfigResource.Type.BROKER_LOGGER)
                && !resource.isDefault())
            checkIsAlive(clusterClient, resource.name());
        try {
            return read(clusterClient, List.of(resource)).getOrDefault(resource, Map.of());
        } catch (CommandException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException)
                clusterClient.topic(resource.name()); // Says that there is no such topic.
            throw e;
        }
    }

    /** Only a broker itself knows its settings, and the client would wait for a dead one until its timeout. */
    private static void checkIsAlive(ClusterClient clusterClient, String broker) throws CommandException {
        List<String> alive = clusterClient.brokers().stream().map(Node::idString).sorted().toList();
        if (!alive.contains(broker))
            throw new CommandException(
                    "Broker " + broker + " is not running, so its settings are unavailable; ask "
                            + Wording.named("broker", alive) + " instead");
    }

    /** Reads all settings of several resources. */
    static Map<ConfigResource, Map<String, ConfigEntry>> read(ClusterClient clusterClient,
            Collection<ConfigResource> resources) throws CommandException {
        Map<ConfigResource, Map<String, ConfigEntry>> all = new HashMap<>();
        for (Map.Entry<ConfigResource, Config> each : clusterClient.await(clusterClient.admin()
                .describeConfigs(resources,
                        new DescribeConfigsOptions().includeSynonyms(true).includeDocumentation(true))
                .all()).entrySet()) {
            Map<String, ConfigEntry> byName = new TreeMap<>();
            each.getValue().entries().forEach(entry -> byName.put(entry.name(), entry));
            all.put(each.getKey(), byName);
        }
        return all;
    }

    /** Names a resource, such as "topic 'orders'". */
    static String describe(ConfigResource resource) {
        String name = ConsoleText.sanitize(resource.name());
        return switch (resource.type()) {
            case TOPIC -> "topic '" + name + "'";
            case BROKER -> name.isEmpty() ? "all brokers" : "broker " + name;
            case BROKER_LOGGER -> "the loggers of broker " + name;
            case GROUP -> "group '" + name + "'";
            case CLIENT_METRICS -> "client metrics '" + name + "'";
            case UNKNOWN -> "'" + name + "'";
        };
    }

    /** Says where a value comes from. */
    static String describe(ConfigSource source) {
        return switch (source) {
            case DYNAMIC_TOPIC_CONFIG -> "topic";
            case DYNAMIC_BROKER_CONFIG -> "broker";
            case DYNAMIC_DEFAULT_BROKER_CONFIG -> "all brokers";
            case STATIC_BROKER_CONFIG -> "file";
            case DYNAMIC_BROKER_LOGGER_CONFIG -> "broker";
            case DYNAMIC_CLIENT_METRICS_CONFIG -> "client metrics";
            case DYNAMIC_GROUP_CONFIG -> "group";
            case DEFAULT_CONFIG -> "default";
            case UNKNOWN -> "unknown";
        };
    }

    /** The value as it may be shown; null if there is none. */
    public static @Nullable String shownValue(ConfigEntry entry) {
        return entry.isSensitive() ? HIDDEN : entry.value();
    }

    /** The value that holds where nobody sets one, if the cluster reports it. */
    static Optional<String> defaultValue(ConfigEntry entry) {
        if (entry.isSensitive())
            return Optional.empty();
        return entry.isDefault() ? Optional.ofNullable(entry.value())
                : entry.synonyms().stream().filter(each -> each.source() == ConfigSource.DEFAULT_CONFIG)
                        .findFirst().map(ConfigSynonym::value);
    }

    static Record json(ConfigResource resource, ConfigEntry entry) {
        record Line(String type, String resource, String config, @Nullable String value, String source,
                @Key("default") Optional<String> defaultValue, boolean sensitive, boolean needsRestart) {}
        return new Line(resource.type().name(), resource.name(), entry.name(),
                entry.isSensitive() ? null : entry.value(), entry.source().name(), defaultValue(entry),
                entry.isSensitive(), entry.isReadOnly());
    }
}
