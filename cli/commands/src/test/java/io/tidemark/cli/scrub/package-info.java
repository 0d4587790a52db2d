/** Tests of {@code tidemark log scrub}. */
@NullMarked
package io.tidemark.cli.scrub;

import org.jspecify.annotations.NullMarked;
