/**
 * {@code kafka-console-producer.sh}: writes lines as records, with Kafka's options. Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.kafka.producer;

import org.jspecify.annotations.NullMarked;
