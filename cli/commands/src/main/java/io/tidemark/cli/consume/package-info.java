/**
 * {@code tidemark consume}: records go to stdout. One thread polls, prints and commits, in this order: an offset is
 * committed only after its record was written to stdout, so the output of a group may contain a record twice, but
 * misses none. A signal only sets a flag that stops that thread.
 */
@NullMarked
package io.tidemark.cli.consume;

import org.jspecify.annotations.NullMarked;
