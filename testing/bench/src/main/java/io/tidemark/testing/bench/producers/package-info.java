/**
 * The parts of {@link io.tidemark.testing.bench.ProducersBench}. A {@link StateLoad} fills one node by pipelined raw
 * requests, while a {@link Bystander} uses it with Kafka's clients; {@link LoadRun} measures that and the restart.
 */
@NullMarked
package io.tidemark.testing.bench.producers;

import org.jspecify.annotations.NullMarked;
