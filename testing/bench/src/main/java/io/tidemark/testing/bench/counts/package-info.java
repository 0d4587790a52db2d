/**
 * Counts what the shards of real nodes do for one request. Unlike CPU time, these counts hardly depend on the machine
 * and its load, so a test can hold them. {@code RequestCounts} runs each {@code CountedPath}, and reads the counts from
 * the kernel, the JVM and the metrics.
 */
@NullMarked
package io.tidemark.testing.bench.counts;

import org.jspecify.annotations.NullMarked;
