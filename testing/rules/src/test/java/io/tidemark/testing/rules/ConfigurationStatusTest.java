package io.tidemark.testing.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DefaultValue;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.NodeKeys;
import io.tidemark.common.config.key.Scope;
import io.tidemark.common.config.key.Status;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Compares the status of each key in docs/reference/configuration.md, which comes from the key's definition, with the
 * code that reads the key.
 */
class ConfigurationStatusTest {
    /** Classes that only validate values; a key that nothing else reads has no effect. */
    private static final Set<String> CHECKS = Set.of("CrossChecks", "GroupRules", "TopicRules",
            "BrokerRules", "PluginChecks", "IgnoredRestrictions", "ConfigLoader");

    /** Keys that are read for features that do not exist yet. */
    private static final Map<String, String> READ_FOR_NOTHING = Map.of(
            "remote.log.storage.manager.impl.prefix", "there is no remote storage",
            "remote.log.metadata.manager.impl.prefix", "there is no remote storage");

    /** The methods that read a key that can change at run time. */
    private static final Set<String> FOLLOWING = Set.of("currentValue", "dynamicValue", "setForBroker",
            "listenerOverride", "setting");

    /**
     * Classes that combine the layers of a config themselves, since they store a layer or report it, or the controllers
     * decide by the result.
     */
    private static final Set<String> COMBINING_LAYERS = Set.of("TopicReplicationConfig",
            "StaticMinInsyncReplicas",
            "StaticConfigMismatch", "Adoption", "CordonedBrokers", "StoredRecoverySetting", "FailoverDelays",
            "ConfiguredIdFloor", "LostSchemaIds", "EffectReader", "Reduction");

    private static final Map<String, ConfigKey<?>> KEYS = new TreeMap<>();
    private static final List<KeyUse> USES = new ArrayList<>();

    @BeforeAll
    static void readEverything() throws IOException, ReflectiveOperationException {
        List<SourceFile> files = SourceTree.javaFiles().stream()
                .filter(file -> file.isMain() && !file.isPackageInfo()).toList();
        for (ParsedSource source : ParsedSource.parse(files))
            USES.addAll(KeyUse.in(source));
        for (SourceFile file : files) {
            if (KeyUse.definesKeys(file))
                addKeys(file);
        }
    }

    private static void addKeys(SourceFile definer) throws ReflectiveOperationException {
        Class<?> type = Class
                .forName(definer.path().replaceAll(".*/main/java/|\\.java$", "").replace('/', '.'));
        for (Field field : type.getFields()) {
            if (field.get(null) instanceof ConfigKey<?> key)
                KEYS.put(definer.name() + "." + field.getName(), key);
        }
    }

    /** Also fails for a feature's keys that are missing in the list of {@code FeatureKeys}. */
    @Test
    void everyKeyOfTheReferencePageIsFound() {
        Set<ConfigKey<?>> documented = new HashSet<>();
        NodeKeys.tables().forEach(table -> documented.addAll(table.keys()));
        for (DynamicConfigKeys each : DynamicConfigKeys.values())
            documented.addAll(each.all());
        assertThat(documented).hasSizeGreaterThan(300);
        assertThat(new HashSet<>(KEYS.values())).isEqualTo(documented);
    }

    @Test
    void aKeyWorksIfAndOnlyIfSomethingReadsIt() {
        Set<ConfigKey<?>> read = read();
        List<String> wrong = new ArrayList<>();
        for (ConfigKey<?> key : KEYS.values()) {
            boolean isExplained = READ_FOR_NOTHING.containsKey(key.name());
            if (!isExplained && read.contains(key) != (key.status() == Status.SERVED))
                wrong.add(key + " (" + key.scope().label() + ") is documented as '" + key.status().label()
                        + "', and " + (read.contains(key) ? "is read" : "nothing reads it"));
        }
        assertThat(wrong).isEmpty();
    }

    /** Returns the keys that are read outside the checks, and those that provide or limit such a key's value. */
    private static Set<ConfigKey<?>> read() {
        Set<ConfigKey<?>> read = USES.stream().filter(use -> !CHECKS.contains(use.source()))
                .filter(use -> KEYS.containsKey(use.key())).map(use -> KEYS.get(use.key()))
                .collect(Collectors.toCollection(HashSet::new));
        for (ConfigKey<?> key : List.copyOf(read)) {
            key.synonym().ifPresent(read::add);
            key.limits().map(ConfigKey.Limits::max).ifPresent(read::add);
            key.limits().flatMap(ConfigKey.Limits::min).ifPresent(read::add);
        }
        for (ConfigKey<?> key : List.copyOf(read)) {
            if (key.defaultValue() instanceof DefaultValue.Derived<?> derived)
                read.addAll(derived.fallbacks());
        }
        Set<String> names = read.stream().map(ConfigKey::name).collect(Collectors.toSet());
        KEYS.values().stream().filter(key -> key.replacedBy().filter(names::contains).isPresent())
                .forEach(read::add);
        return read;
    }

    @Test
    void whatCanBeChangedAtRunTimeIsNeverReadFromTheFileAlone() {
        Set<ConfigKey<?>> ofBrokers = Set.copyOf(DynamicConfigKeys.BROKER.all());
        assertThat(USES.stream().filter(use -> {
            ConfigKey<?> key = KEYS.get(use.key());
            return key != null && ofBrokers.contains(key) && key.status() == Status.SERVED
                    && key.scope() != Scope.FILE && !key.isServedFromFile() && !FOLLOWING.contains(use.call())
                    && !CHECKS.contains(use.source()) && !COMBINING_LAYERS.contains(use.source())
                    && !use.source().endsWith("Keys");
        }).map(use -> use.at() + ": " + use.key())).isEmpty();
    }
}
