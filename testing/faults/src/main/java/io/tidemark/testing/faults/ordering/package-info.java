/**
 * A share group with {@code share.ordering=key} under faults. In threads of the harness, producers number the records of
 * each key, and consumers accept, release, reject and overhold them. Their history is checked after the run.
 */
@NullMarked
package io.tidemark.testing.faults.ordering;

import org.jspecify.annotations.NullMarked;
