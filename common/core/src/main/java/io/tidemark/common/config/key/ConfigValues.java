package io.tidemark.common.config.key;

import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The values that a file sets, and the defaults of all other keys. Immutable. */
public final class ConfigValues {
    private final Map<String, Object> set;
    private final Path installation;

    public ConfigValues(Map<String, Object> set, Path installation) {
        this.set = Map.copyOf(set);
        this.installation = installation;
    }

    /** The value of a key, or its default. */
    @SuppressWarnings("unchecked") // The key's own parser created the value under its name.
    public <T> T get(ConfigKey<T> key) {
        Object value = set.get(key.name());
        return value == null ? key.defaultValue().in(this) : (T) value;
    }

    /** Whether the key itself was set. */
    public boolean isSet(ConfigKey<?> key) {
        return set.containsKey(key.name());
    }

    /** A copy in which only this key, which must be set, is set. */
    public ConfigValues only(ConfigKey<?> key) {
        return new ConfigValues(Map.of(key.name(), Objects.requireNonNull(set.get(key.name()))),
                installation);
    }

    /** The installation directory. */
    public Path installation() {
        return installation;
    }

    /** The set values, sorted by name; secrets are hidden. */
    @Override
    public String toString() {
        return new TreeMap<>(set).toString();
    }
}
