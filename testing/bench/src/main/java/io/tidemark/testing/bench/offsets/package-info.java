/** The loads of {@code scripts/bench offsets}: many committed offsets, and many groups with members. */
@NullMarked
package io.tidemark.testing.bench.offsets;

import org.jspecify.annotations.NullMarked;
