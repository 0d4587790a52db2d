package io.tidemark.common.admin.health;

/**
 * A feature whose level the cluster has agreed on.
 *
 * @param level the cluster's level
 * @param supported the highest level that the responding node supports
 */
public record ObservedFeature(String name, int level, int supported) {}
