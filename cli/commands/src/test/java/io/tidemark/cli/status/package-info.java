/** Tests of the output of the status commands. */
@NullMarked
package io.tidemark.cli.status;

import org.jspecify.annotations.NullMarked;
