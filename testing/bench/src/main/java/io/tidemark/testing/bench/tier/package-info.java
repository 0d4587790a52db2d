/** The parts of {@code scripts/bench cluster} that read from remote storage. */
@NullMarked
package io.tidemark.testing.bench.tier;

import org.jspecify.annotations.NullMarked;
