/** The parts of {@code scripts/bench cluster} that read from remote storage. */
@NullMarked
package io.tidemark.deploy.bench.tier;

import org.jspecify.annotations.NullMarked;
