/** Transactions with Kafka's own clients, on a cluster of processes. */
@NullMarked
package io.tidemark.testing.system.transactions;

import org.jspecify.annotations.NullMarked;
