/**
 * What {@code scripts/faults --steady} does instead of injecting faults: it samples the memory, descriptors, threads and
 * disk space of each node, on the thread of the run, and requires that they level off.
 */
@NullMarked
package io.tidemark.testing.faults.steady;

import org.jspecify.annotations.NullMarked;
