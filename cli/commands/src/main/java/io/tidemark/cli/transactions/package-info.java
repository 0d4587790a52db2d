/**
 * The commands about transactions. They ask the coordinators by Kafka's requests. An abort goes through the coordinator
 * too, so it ends a transaction in all of its partitions or in none.
 */
@NullMarked
package io.tidemark.cli.transactions;

import org.jspecify.annotations.NullMarked;
