/**
 * The definitions of configuration keys, as tables: {@link io.tidemark.common.config.key.LogKeys} and its siblings have
 * Kafka's names, types, units and defaults, and a text for the documentation. Feature modules add theirs through
 * {@link io.tidemark.common.config.key.FeatureKeys}. A {@link io.tidemark.common.config.key.ConfigKey} parses and checks
 * one value; {@link io.tidemark.common.config.key.ConfigValues} holds the values that were set.
 *
 * <p>Everything here is immutable and safe on any thread.
 */
@NullMarked
package io.tidemark.common.config.key;

import org.jspecify.annotations.NullMarked;
