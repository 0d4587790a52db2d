/**
 * The parts of the benchmark of scheduled records. Each starts nodes of its own, and uses the clients of Kafka.
 */
@NullMarked
package io.tidemark.testing.bench.schedules;

import org.jspecify.annotations.NullMarked;
