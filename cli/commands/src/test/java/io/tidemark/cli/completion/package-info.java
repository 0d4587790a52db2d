/** Tests what the completion scripts offer, by running them in the shell. */
@NullMarked
package io.tidemark.cli.completion;

import org.jspecify.annotations.NullMarked;
