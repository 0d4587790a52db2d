/**
 * The definitions of all configuration keys, as tables: {@link io.tidemark.common.config.key.LogKeys},
 * {@link io.tidemark.common.config.key.TopicKeys} and their siblings have Kafka's names, types, units and defaults, and
 * a text for the documentation. A {@link io.tidemark.common.config.key.ConfigKey} parses and checks one value;
 * {@link io.tidemark.common.config.key.ConfigValues} holds the values that were set.
 *
 * <p>Everything here is immutable and safe on any thread.
 */
@NullMarked
package io.tidemark.common.config.key;

import org.jspecify.annotations.NullMarked;
