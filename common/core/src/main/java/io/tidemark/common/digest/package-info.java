/**
 * The checksums and digests that files, caches and tokens use. The package has no state, so any thread may call it.
 * Record batches compute their own checksum, without allocating.
 */
@NullMarked
package io.tidemark.common.digest;

import org.jspecify.annotations.NullMarked;
