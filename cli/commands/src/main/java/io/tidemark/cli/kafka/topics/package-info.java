/**
 * {@code kafka-topics.sh}: creates, lists, describes, changes and deletes topics, with Kafka's options and output.
 * {@code kafka-get-offsets.sh} selects topics in the same way. Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.kafka.topics;

import org.jspecify.annotations.NullMarked;
