/** Tests the files of {@code scripts/release}, each installed outside the checkout. */
@NullMarked
package io.tidemark.testing.system.release;

import org.jspecify.annotations.NullMarked;
