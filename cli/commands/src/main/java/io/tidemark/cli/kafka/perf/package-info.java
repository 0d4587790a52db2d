/**
 * The tools {@code kafka-producer-perf-test.sh} and {@code kafka-consumer-perf-test.sh}. They measure as Kafka's do,
 * so that the figures can be compared: unlike in {@code tidemark perf}, connecting counts, and a latency begins when
 * the record is sent, however late that is.
 */
@NullMarked
package io.tidemark.cli.kafka.perf;

import org.jspecify.annotations.NullMarked;
