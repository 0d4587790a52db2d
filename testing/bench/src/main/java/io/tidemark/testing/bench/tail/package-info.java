/**
 * The tail of the latency at a fixed rate of arrivals, {@code scripts/bench tail}. {@code TailPart} runs the load
 * generator on three nodes, and on the bare program that is their floor. {@code PercentilesPart} runs it beside Kafka.
 */
@NullMarked
package io.tidemark.testing.bench.tail;

import org.jspecify.annotations.NullMarked;
