/** Tests what the commands share. */
@NullMarked
package io.tidemark.cli;

import org.jspecify.annotations.NullMarked;
