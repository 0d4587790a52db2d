/**
 * The contents of the topic {@code __transaction_state}: its records, in Kafka's formats so that Kafka's tools can read
 * them, and the state that results from their replay.
 */
@NullMarked
package io.tidemark.broker.transaction.state;

import org.jspecify.annotations.NullMarked;
