/**
 * Identifiers that all rooms share: small immutable records, so that no method takes two bare longs that a caller could
 * swap. Safe on any thread. A topic partition is {@code org.apache.kafka.common.TopicPartition}, a topic id
 * {@code org.apache.kafka.common.Uuid}: both come from kafka-clients, which the wire codec needs.
 */
@NullMarked
package io.tidemark.common.id;

import org.jspecify.annotations.NullMarked;
