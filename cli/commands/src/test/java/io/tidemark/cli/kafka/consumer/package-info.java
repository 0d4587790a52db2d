/** Tests for the format of the lines of {@code kafka-console-consumer.sh}. */
@NullMarked
package io.tidemark.cli.kafka.consumer;

import org.jspecify.annotations.NullMarked;
