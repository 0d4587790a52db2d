package io.tidemark.broker.coordinator.config;

import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.Parsed;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.record.ConfigResourceType;
import org.jspecify.annotations.Nullable;

/** The configs of groups: those that are set for the group, or else the broker's. Thread-safe. */
public final class GroupConfigValues {
    private final MetadataCache metadata;

    public GroupConfigValues(MetadataCache metadata) {
        this.metadata = metadata;
    }

    /** Returns the value for a group: its own one, or else that of the broker's key, or else the default. */
    public <T> T get(String groupId, ConfigKey<T> key) {
        String text = text(groupId, key);
        if (text != null && key.parse(text) instanceof Parsed.Good<T>(T value))
            return value;
        return key.synonym().map(each -> metadata.settings().broker().currentValue(each))
                .orElseGet(() -> metadata.settings().broker().file().get(key));
    }

    /** Returns whether the group has a value of its own. */
    public boolean isSet(String groupId, ConfigKey<?> key) {
        return text(groupId, key) != null;
    }

    private @Nullable String text(String groupId, ConfigKey<?> key) {
        // Clients may send an empty group id, which no config can have.
        return groupId.isEmpty() ? null
                : metadata.get().configs().of(new ConfigResource(ConfigResourceType.GROUP, groupId))
                        .value(key.name());
    }

    /** Returns a value within the broker's bounds, which may have changed since it was set. */
    public int bounded(String groupId, ConfigKey<Integer> key) {
        ConfigKey.Limits limits = key.limits().orElseThrow();
        NodeConfig broker = metadata.settings().broker().file();
        return Math.clamp(get(groupId, key), limits.min().map(broker::get).orElse(0),
                broker.get(limits.max()));
    }
}
