/** The parts of {@link io.tidemark.testing.bench.GroupsBench}: commits of offsets, rebalances and many groups. */
@NullMarked
package io.tidemark.testing.bench.groups;

import org.jspecify.annotations.NullMarked;
