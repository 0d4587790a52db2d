/** Replicas of the distribution that repair themselves after their files were damaged. */
@NullMarked
package io.tidemark.testing.system.healing;

import org.jspecify.annotations.NullMarked;
