package io.tidemark.common.admin.reconcile;

import static java.util.Objects.requireNonNull;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.configs.SettingText;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredSetting;
import io.tidemark.common.admin.declared.SourceLine;
import io.tidemark.common.admin.plan.CopyThrottle;
import io.tidemark.common.admin.reconcile.Difference.ResourceName;
import io.tidemark.common.admin.reconcile.Step.ValidatingSender;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.KafkaType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads, compares and changes the settings that topics or groups have themselves, as opposed to defaults. */
enum OwnSettings {
    OF_TOPICS(ConfigResource.Type.TOPIC, ConfigSource.DYNAMIC_TOPIC_CONFIG, DynamicConfigKeys.TOPIC),
    OF_GROUPS(ConfigResource.Type.GROUP, ConfigSource.DYNAMIC_GROUP_CONFIG, DynamicConfigKeys.GROUP);

    private final ConfigResource.Type type;
    private final ConfigSource source;
    private final DynamicConfigKeys keys;

    /** A change of one resource's settings, with a line of text for each key. */
    record SettingsChange(ConfigResource resource, Map<String, String> set, List<String> unset,
            List<String> lines) {
        boolean isEmpty() {
            return lines.isEmpty();
        }
    }

    /** Gets the reason why one resource cannot be read. */
    @FunctionalInterface
    interface Unreadable {
        void accept(String name, CommandException failure) throws CommandException;
    }

    OwnSettings(ConfigResource.Type type, ConfigSource source, DynamicConfigKeys keys) {
        this.type = type;
        this.source = source;
        this.keys = keys;
    }

    /** Returns the settings of those resources that exist and can be read. */
    Map<String, Map<String, String>> read(ClusterClient cluster, Collection<String> names,
            Unreadable unreadable)
            throws CommandException {
        Map<String, Map<String, String>> all = new TreeMap<>();
        for (List<ConfigResource> batch : names.stream().map(each -> new ConfigResource(type, each))
                .gather(Gatherers.windowFixed(Step.BATCH_WEIGHT)).toList()) {
            Map<ConfigResource, KafkaFuture<Config>> results = cluster.admin().describeConfigs(batch)
                    .values();
            for (ConfigResource each : batch) {
                try {
                    cluster.awaitUnless(UnknownTopicOrPartitionException.class,
                            requireNonNull(results.get(each)))
                            .ifPresent(config -> all.put(each.name(), own(config)));
                } catch (CommandException e) {
                    unreadable.accept(each.name(), Step.ofOneResource(e, "DescribeConfigs on it"));
                }
            }
        }
        return all;
    }

    private Map<String, String> own(Config config) {
        return config.entries().stream().filter(each -> each.source() == source && each.value() != null)
                .collect(Collectors.toMap(ConfigEntry::name, each -> normalized(each.name(), each.value())));
    }

    /** Returns settings as an export declares them. */
    static Map<String, DeclaredSetting> declare(Map<String, String> own) {
        return own.entrySet().stream()
                .filter(each -> !CopyThrottle.isTemporary(each.getKey(), each.getValue()))
                .collect(Collectors.toMap(Map.Entry::getKey,
                        each -> new DeclaredSetting(each.getValue(), SourceLine.NONE)));
    }

    /** Returns what changes; nothing if a setting is invalid, which is then among the plan's refusals. */
    Optional<SettingsChange> compare(Planning planning, ResourceName resource,
            Map<String, DeclaredSetting> declared,
            Map<String, String> own, boolean isInScope) throws CommandException {
        SettingsChange change = new SettingsChange(new ConfigResource(type, resource.name()), new TreeMap<>(),
                new ArrayList<>(), new ArrayList<>());
        boolean isValid = true;
        for (Map.Entry<String, DeclaredSetting> each : declared.entrySet()) {
            String key = each.getKey();
            String value = normalized(key, each.getValue().value());
            String before = own.get(key);
            if (before != null && isSame(key, before, value))
                continue;
            isValid &= check(planning, resource, key, each.getValue());
            change.set().put(key, value);
            change.lines()
                    .add(key + ": " + (before == null ? "" : words(key, before) + " → ") + words(key, value));
        }
        new TreeMap<>(declare(own)).forEach((key, setting) -> {
            String text = key + ": " + words(key, setting.value());
            if (!declared.containsKey(key) && planning.prunes(resource, text, isInScope)) {
                change.unset().add(key);
                change.lines().add(text + " → the default");
            }
        });
        return isValid ? Optional.of(change) : Optional.empty();
    }

    /** The cluster would find it too, but not its line, and not for a reviewer. Other servers have other keys. */
    private boolean check(Planning planning, ResourceName resource, String name, DeclaredSetting setting)
            throws CommandException {
        Optional<String> problem = keys.find(name)
                .map(key -> DynamicConfigKeys.problem(name, key, setting.value()))
                .orElseGet(() -> Optional.of(keys.unknownKeyMessage(name)));
        if (problem.isEmpty() || !planning.isTidemark())
            return true;
        planning.plan().refuse(new ResourceName(resource.section(), resource.name(), setting.at()),
                problem.get());
        return false;
    }

    /** Returns a value as a cluster reports it, such as 86400000 for 1d. */
    private String normalized(String name, String text) {
        return keys.find(name).flatMap(key -> reported(key, text)).orElseGet(text::strip);
    }

    private static <T> Optional<String> reported(ConfigKey<T> key, String text) {
        return key.valueIn(_ -> text).flatMap(key::reportedValue);
    }

    private boolean isSame(String name, String one, String other) {
        boolean isList = keys.find(name).filter(key -> key.type().kafkaType() == KafkaType.LIST).isPresent();
        return isList ? items(one).equals(items(other)) : one.equals(other);
    }

    private static Set<String> items(String list) {
        return Set.copyOf(List.of(list.split(",", -1)));
    }

    private static String words(String key, String value) {
        String meaning = SettingText.of(new ConfigEntry(key, value));
        return value.isEmpty() ? "\"\"" : meaning.isEmpty() ? value : value + " (" + meaning + ")";
    }

    /** Returns what sends changes, each of which the cluster makes as a whole or not at all. */
    static ValidatingSender<SettingsChange> sender(ClusterClient cluster) {
        return (batch, validateOnly) -> {
            Map<ConfigResource, KafkaFuture<Void>> results = cluster.admin().incrementalAlterConfigs(
                    batch.stream().collect(Collectors.toMap(SettingsChange::resource,
                            each -> ClusterClient.configOperations(each.set(), each.unset()))),
                    new AlterConfigsOptions().validateOnly(validateOnly)).values();
            return each -> cluster.await(requireNonNull(results.get(each.resource())));
        };
    }
}
