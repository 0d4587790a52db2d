/** Backs up clusters of the built distribution while they run, and compares what restores bring back with the originals. */
@NullMarked
package io.tidemark.testing.system.backup;

import org.jspecify.annotations.NullMarked;
