/**
 * Decisions about configs: of topics, of brokers (each, or all), of groups and of client metrics subscriptions.
 *
 * <pre>
 *   request --{@link io.tidemark.controller.decision.config.ConfigTarget}--> resource --{@link io.tidemark.controller.decision.config.ConfigAlteration}--> ConfigChanged, PartitionChanged
 * </pre>
 *
 * <p>{@code DynamicConfigKeys} has the keys that may be set. A value is validated alone, and together with related
 * ones. Only changes are written; an exception is a key that each broker has for itself, such as a key store's path:
 * setting it again makes the broker read the file again (KAFKA-14136).
 *
 * <p><b>min.insync.replicas and eligible leader replicas (KIP-966).</b> A replica stays eligible because the high
 * watermark does not rise while the ISR is smaller than {@code min.insync.replicas}. A lower value lets it rise again,
 * so the eligible replicas of partitions whose ISR is then large enough are cleared in the same batch. Those of
 * partitions whose ISR is still too small, or empty, stay. (Kafka clears all of them.) For the same reason the key
 * cannot be set for a single broker.
 *
 * <p>Pure functions. Threads: any; in production the controller's shard.
 */
@NullMarked
package io.tidemark.controller.decision.config;

import org.jspecify.annotations.NullMarked;
