/**
 * Inserts known bugs into the product, to check that the simulations detect them.
 *
 * <p>A {@link io.tidemark.sim.mutation.Mutation} is a bug: a change of one source file, and the simulation that must
 * detect it. {@link io.tidemark.sim.mutation.MutatedProduct} compiles the changed file and loads the product with it.
 * {@link io.tidemark.sim.mutation.MutationSearch} runs the simulation until a seed fails.
 * {@link io.tidemark.sim.mutation.StaleChanges} finds the changes that no longer apply to the source.
 */
@NullMarked
package io.tidemark.sim.mutation;

import org.jspecify.annotations.NullMarked;
