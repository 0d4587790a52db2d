/** Tests of remote storage on the distribution. */
@NullMarked
package io.tidemark.testing.system.tier;

import org.jspecify.annotations.NullMarked;
