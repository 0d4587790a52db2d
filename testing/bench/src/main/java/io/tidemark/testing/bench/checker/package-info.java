/** The part of {@link io.tidemark.testing.bench.CheckerBench}, and the history that it checks. */
@NullMarked
package io.tidemark.testing.bench.checker;

import org.jspecify.annotations.NullMarked;
