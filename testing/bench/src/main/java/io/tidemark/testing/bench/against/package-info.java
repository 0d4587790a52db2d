/**
 * The guard against performance regressions, {@code scripts/bench against}. {@code EarlierBuilds} builds a commit,
 * {@code BuildComparison} runs {@code FirstMinutes} and each {@code HotPath} on clusters of both builds in turns, and
 * {@code CostRatio} decides whether a difference exceeds the noise.
 */
@NullMarked
package io.tidemark.testing.bench.against;

import org.jspecify.annotations.NullMarked;
