package io.tidemark.cli.kafka.configs;

import org.jspecify.annotations.Nullable;

/**
 * An entity that the command line selects.
 *
 * @param name its name; {@link #DEFAULT} for the settings of all entities without their own ones; null for each of the
 *     type
 */
record SelectedEntity(EntityType type, @Nullable String name) {
    static final String DEFAULT = "";

    boolean isDefault() {
        return DEFAULT.equals(name);
    }
}
