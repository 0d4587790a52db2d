package io.tidemark.common.config.key;

import java.util.List;
import java.util.Optional;

/**
 * The keys that a feature module defines. {@link NodeKeys} loads the implementations that {@code broker/server} lists in
 * {@code META-INF/services}, in the order of that list, and fails if one of them is missing.
 */
public interface FeatureKeys {
    /** Two keys of a node's file; the value of the first must not exceed that of the second. */
    record Order(ConfigKey<? extends Number> low, ConfigKey<? extends Number> high) {}

    /** The keys of nodes and of groups. Tables with the same title form one section of the reference page. */
    List<KeyTable> tables();

    /** The keys that restrict access: a misspelling of one stops the start. */
    default List<ConfigKey<?>> restrictions() {
        return List.of();
    }

    /** Returns a sentence on what is wrong with values that are each valid alone. It stops the start. */
    default Optional<String> problem(ConfigValues values) {
        return Optional.empty();
    }

    /** The constraints between the keys of a node. */
    default List<Order> orders() {
        return List.of();
    }
}
