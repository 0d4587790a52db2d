/**
 * The configuration of nodes and topics. The definitions of keys ({@link io.tidemark.common.config.key.LogKeys},
 * {@link io.tidemark.common.config.key.TopicKeys} and so on) are tables with Kafka's names, types and units.
 * {@link io.tidemark.common.config.ConfigLoader} parses a {@code server.properties} into an immutable
 * {@link io.tidemark.common.config.NodeConfig}, or reports all problems at once;
 * {@link io.tidemark.common.config.TopicDefaults} combines that with the dynamic configs into a topic's
 * {@link io.tidemark.common.config.TopicConfig}.
 *
 * <p>All configurations are immutable and safe on any thread. A change creates a new object, with which the owner of
 * the old one replaces it.
 */
@NullMarked
package io.tidemark.common.config;

import org.jspecify.annotations.NullMarked;
