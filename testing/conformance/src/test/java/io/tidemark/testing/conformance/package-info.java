/**
 * Compares a node's responses with those of Apache Kafka. The scenarios in {@code admin}, {@code group} and
 * {@code record} produce a {@link io.tidemark.testing.conformance.Transcript} each, and
 * {@link io.tidemark.testing.conformance.KafkaResponsesIT} compares it with the one recorded from Kafka.
 */
@NullMarked
package io.tidemark.testing.conformance;

import org.jspecify.annotations.NullMarked;
