/** The part of {@code scripts/bench hostile} about quotas. */
@NullMarked
package io.tidemark.testing.bench.quota;

import org.jspecify.annotations.NullMarked;
