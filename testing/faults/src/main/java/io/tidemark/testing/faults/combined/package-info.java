/**
 * What {@code scripts/faults --combined} adds to a run: users with rights and quotas, schema validation, mirrors to and
 * from a second cluster, and writes that must be refused. {@link io.tidemark.testing.faults.combined.CombinedFeatures}
 * sets it up and checks it, on the thread of the run.
 */
@NullMarked
package io.tidemark.testing.faults.combined;

import org.jspecify.annotations.NullMarked;
