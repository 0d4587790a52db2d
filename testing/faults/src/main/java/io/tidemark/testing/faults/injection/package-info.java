/**
 * The faults that a run can inject. {@link io.tidemark.testing.faults.injection.FaultKind} lists them by name; it makes
 * a {@link io.tidemark.testing.faults.injection.ClusterFault} from a random source, which has all choices made, so that
 * a seed repeats them. Each fault runs in a thread of its own.
 */
@NullMarked
package io.tidemark.testing.faults.injection;

import org.jspecify.annotations.NullMarked;
