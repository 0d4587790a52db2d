/**
 * Measures how fast a cluster is from this machine: writes, reads, or sends records and reads them back. Generators
 * write on threads of their own, one for each producer, and {@link io.tidemark.cli.perf.LatencyMeter} collects the
 * latencies in constant memory. The command's main thread shows the progress, ends the run and prints the result.
 */
@NullMarked
package io.tidemark.cli.perf;

import org.jspecify.annotations.NullMarked;
