/**
 * The contents of the topic {@code __consumer_offsets}: its records, in Kafka's formats so that Kafka's tools can read
 * them, and the state that results from their replay. Immutable; thread-safe.
 */
@NullMarked
package io.tidemark.broker.group.state;

import org.jspecify.annotations.NullMarked;
