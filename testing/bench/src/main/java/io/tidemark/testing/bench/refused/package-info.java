/** The part of {@code scripts/bench hostile} about connections that nodes refuse. */
@NullMarked
package io.tidemark.testing.bench.refused;

import org.jspecify.annotations.NullMarked;
