/**
 * A breadth-first search over all states of a {@link io.tidemark.testing.model.search.StateSpace}. It knows nothing of
 * replication. Runs on one thread.
 */
@NullMarked
package io.tidemark.testing.model.search;

import org.jspecify.annotations.NullMarked;
