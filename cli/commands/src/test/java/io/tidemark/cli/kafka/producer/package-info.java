/** Tests for the format of the lines of {@code kafka-console-producer.sh}. */
@NullMarked
package io.tidemark.cli.kafka.producer;

import org.jspecify.annotations.NullMarked;
