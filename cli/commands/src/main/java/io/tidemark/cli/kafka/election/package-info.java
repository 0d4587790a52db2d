/**
 * {@code kafka-leader-election.sh}: lets preferred replicas lead, or replicas that are not in sync, with Kafka's options
 * and output. Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.kafka.election;

import org.jspecify.annotations.NullMarked;
