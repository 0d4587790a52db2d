/** The parts of {@code scripts/bench console}. */
@NullMarked
package io.tidemark.testing.bench.console;

import org.jspecify.annotations.NullMarked;
