/**
 * Reads the configs of groups: what is set for the group itself, or else for the broker, within the bounds that the broker
 * sets.
 *
 * <p><b>Threads.</b> Thread-safe; the values are those of the newest metadata.
 */
@NullMarked
package io.tidemark.broker.coordinator.config;

import org.jspecify.annotations.NullMarked;
