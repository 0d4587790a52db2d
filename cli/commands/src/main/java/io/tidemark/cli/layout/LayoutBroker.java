package io.tidemark.cli.layout;

import org.jspecify.annotations.Nullable;

/**
 * A broker that replicas can lie on.
 *
 * @param rack the rack; null if the broker has none
 * @param isRunning whether the controllers consider it alive
 */
public record LayoutBroker(int id, @Nullable String rack, boolean isRunning) {}
