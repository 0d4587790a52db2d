/**
 * The parts of {@link io.tidemark.testing.bench.LogBench}: appending, reading, looking up, opening and recovering logs.
 */
@NullMarked
package io.tidemark.testing.bench.log;

import org.jspecify.annotations.NullMarked;
