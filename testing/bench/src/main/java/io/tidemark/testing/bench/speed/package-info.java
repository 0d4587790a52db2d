/**
 * The parts of {@code scripts/bench cluster} that show the nodes' own limits: throughput under the load generator and
 * beside bare system calls, the first minute after a start, small requests, flushes, shards and many consumers. System
 * properties set their sizes; testing/bench/README.md lists them.
 */
@NullMarked
package io.tidemark.testing.bench.speed;

import org.jspecify.annotations.NullMarked;
