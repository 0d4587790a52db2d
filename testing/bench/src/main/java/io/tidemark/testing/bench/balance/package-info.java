/** The part of {@code scripts/bench cluster} about a broker that joins a cluster with data. */
@NullMarked
package io.tidemark.testing.bench.balance;

import org.jspecify.annotations.NullMarked;
