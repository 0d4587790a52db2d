/** Bugs that the simulations of clusters must detect. */
@NullMarked
package io.tidemark.broker.sim.mutation;

import org.jspecify.annotations.NullMarked;
