/**
 * The parts of {@code scripts/bench registry}: a node with many schema versions, registrations on all nodes at once, and
 * the cost of schema validation for a writer.
 */
@NullMarked
package io.tidemark.testing.bench.registry;

import org.jspecify.annotations.NullMarked;
