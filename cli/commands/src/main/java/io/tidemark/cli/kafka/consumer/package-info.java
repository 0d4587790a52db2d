/**
 * {@code kafka-console-consumer.sh}: prints records, with Kafka's options and output. Owned by the command's main
 * thread.
 */
@NullMarked
package io.tidemark.cli.kafka.consumer;

import org.jspecify.annotations.NullMarked;
