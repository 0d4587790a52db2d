/**
 * A load generator that costs less than the nodes that it loads, for Tidemark and Apache Kafka alike. Benchmarks use it
 * through {@link io.tidemark.testing.bench.load.LoadTopic}. A {@code RequestStream} supplies the requests of one
 * connection and checks each response; {@code LoadLoop} runs all connections on the calling thread. It retries
 * nothing: an error code or an unexpected offset fails the benchmark. {@code BareCluster} answers the same requests
 * without a log, which gives the floor of their latency.
 */
@NullMarked
package io.tidemark.testing.bench.load;

import org.jspecify.annotations.NullMarked;
