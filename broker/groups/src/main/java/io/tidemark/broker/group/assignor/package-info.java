/**
 * Distributes partitions over the members of a group (KIP-848), and tasks over those of a Kafka Streams application. Pure functions, which are deterministic: the same input
 * gives the same result on every broker. Called on the shard of the group.
 */
@NullMarked
package io.tidemark.broker.group.assignor;

import org.jspecify.annotations.NullMarked;
