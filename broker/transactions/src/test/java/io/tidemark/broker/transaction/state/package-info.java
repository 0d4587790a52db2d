/** Compares the transaction log's format with Kafka's. */
@NullMarked
package io.tidemark.broker.transaction.state;

import org.jspecify.annotations.NullMarked;
