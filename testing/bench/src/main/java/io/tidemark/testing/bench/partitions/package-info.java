/** The part of {@code scripts/bench cluster} about nodes with tens of thousands of replicas. */
@NullMarked
package io.tidemark.testing.bench.partitions;

import org.jspecify.annotations.NullMarked;
