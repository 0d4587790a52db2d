/** Compares durable writes with release 1.2.0, which does not sync. Each part runs on the thread of its benchmark. */
@NullMarked
package io.tidemark.testing.bench.durable;

import org.jspecify.annotations.NullMarked;
