package io.tidemark.cli.configs;

import io.tidemark.cli.cluster.ClusterOptions;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.configs.SettingsEffect;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.system.SystemClock;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** A change of some settings of one topic, broker or other resource. */
public final class ConfigChange {
    private static final String NOT_SET = "not set";
    private static final String HIDDEN = ResourceConfigs.HIDDEN;

    /**
     * A setting before and after the change, as it may be shown. A value that is not set for the resource itself is
     * followed by its source.
     */
    public record Changed(String name, String before, String after) {}

    private final ConfigResource resource;

    /** The new values by name; empty for a setting that is removed. */
    private final Map<String, Optional<String>> values = new TreeMap<>();

    private Map<String, ConfigEntry> now = Map.of();

    public ConfigChange(ConfigResource resource, Map<String, String> set, Collection<String> unset) {
        this.resource = resource;
        set.forEach((name, value) -> values.put(name, Optional.of(value)));
        unset.forEach(name -> values.put(name, Optional.empty()));
    }

    public boolean isEmpty() {
        return values.isEmpty();
    }

    /** Reads the present values, and returns what the change does to them. */
    public List<Changed> preview(ClusterClient clusterClient) throws CommandException {
        return changes(ResourceConfigs.read(clusterClient, resource));
    }

    List<Changed> changes(Map<String, ConfigEntry> present) {
        now = present;
        List<Changed> changes = new ArrayList<>();
        values.forEach((name, value) -> {
            ConfigEntry entry = now.get(name);
            changes.add(
                    new Changed(name, before(entry), value.map(set -> isSecret(name, entry) ? HIDDEN : set)
                            .orElseGet(() -> withoutOwnValue(entry))));
        });
        return changes;
    }

    /** The cluster leaves out some settings that have no value. An unknown one of a broker may be a plug-in's secret. */
    private boolean isSecret(String name, @Nullable ConfigEntry entry) {
        return entry != null ? entry.isSensitive()
                : Stream.of(DynamicConfigKeys.values()).flatMap(keys -> keys.find(name).stream()).findFirst()
                        .map(ConfigKey::isSecret).orElse(resource.type() == ConfigResource.Type.BROKER);
    }

    private String before(@Nullable ConfigEntry entry) {
        if (entry == null)
            return NOT_SET;
        return withSource(ResourceConfigs.shownValue(entry), entry.source());
    }

    /** The value that applies after the resource's own one was removed. */
    private String withoutOwnValue(@Nullable ConfigEntry entry) {
        if (entry == null)
            return NOT_SET;
        return entry.synonyms().stream().filter(each -> !isOwn(each.source())).findFirst()
                .map(each -> withSource(entry.isSensitive() ? HIDDEN : each.value(), each.source()))
                .orElseGet(() -> isOwn(entry.source()) ? unset() : before(entry));
    }

    /** A cluster does not report all defaults of settings that have another value. */
    private String unset() {
        return resource.type() == ConfigResource.Type.BROKER ? NOT_SET : "default";
    }

    private String withSource(@Nullable String value, ConfigSource source) {
        String shown = value == null ? NOT_SET : value.isEmpty() ? "\"\"" : value;
        return isOwn(source) || value == null ? shown
                : shown + " (" + ResourceConfigs.describe(source) + ")";
    }

    private boolean isOwn(ConfigSource source) {
        return source == ownSource(resource);
    }

    /** The source of values that are set for a resource itself. */
    public static ConfigSource ownSource(ConfigResource resource) {
        return switch (resource.type()) {
            case TOPIC -> ConfigSource.DYNAMIC_TOPIC_CONFIG;
            case BROKER -> resource.isDefault() ? ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG
                    : ConfigSource.DYNAMIC_BROKER_CONFIG;
            case BROKER_LOGGER -> ConfigSource.DYNAMIC_BROKER_LOGGER_CONFIG;
            case GROUP -> ConfigSource.DYNAMIC_GROUP_CONFIG;
            case CLIENT_METRICS -> ConfigSource.DYNAMIC_CLIENT_METRICS_CONFIG;
            case UNKNOWN -> ConfigSource.UNKNOWN;
        };
    }

    SettingsEffect effect(ClusterClient clusterClient) throws CommandException {
        return SettingsEffect.of(clusterClient, resource, set(), deleted(), SystemClock.INSTANCE.wallMs());
    }

    private Map<String, String> set() {
        Map<String, String> set = new TreeMap<>();
        values.forEach((name, value) -> value.ifPresent(text -> set.put(name, text)));
        return set;
    }

    private List<String> deleted() {
        return values.entrySet().stream().filter(each -> each.getValue().isEmpty()).map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Makes the change as a whole, or none of it.
     *
     * @param validateOnly whether the cluster only checks it
     */
    public void apply(ClusterClient clusterClient, boolean validateOnly) throws CommandException {
        try {
            clusterClient.alterConfigs(resource, set(), deleted(), validateOnly);
        } catch (CommandException e) {
            throw withoutSecrets(e);
        }
    }

    /** The cluster's message may contain the refused value. The exception's cause has the message too. */
    CommandException withoutSecrets(CommandException refusal) {
        String message = String.valueOf(refusal.getMessage());
        String safe = message;
        for (Map.Entry<String, Optional<String>> each : values.entrySet()) {
            String value = each.getValue().orElse("");
            if (!value.isEmpty() && isSecret(each.getKey(), now.get(each.getKey())))
                safe = safe.replace(value, HIDDEN);
        }
        return safe.equals(message) ? refusal : new CommandException(safe);
    }

    /** Makes the change, and prints the settings before and after it. */
    void run(ClusterOptions options, boolean dryRun, LossConfirmation confirmation, PrintWriter out,
            PrintWriter err) throws CommandException {
        Table table = new Table("CONFIG", "BEFORE", "AFTER");
        try (ClusterClient clusterClient = options.connectForChange()) {
            preview(clusterClient).forEach(each -> table.row(each.name(), each.before(), each.after()));
            confirmation.check(this, clusterClient, dryRun, err);
            apply(clusterClient, dryRun);
        }
        out.println((dryRun ? "This would change " : "Changed ") + ResourceConfigs.describe(resource) + ":");
        table.print(out, "  ");
    }
}
