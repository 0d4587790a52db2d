/**
 * What depends on the terminal: whether there is one, colours, and the line that shows a command's progress. Owned by a
 * command's main thread.
 */
@NullMarked
package io.tidemark.cli.show;

import org.jspecify.annotations.NullMarked;
