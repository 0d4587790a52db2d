/**
 * {@code tidemark export}, {@code diff} and {@code apply}: the options of the commands for a declared state, and the
 * text of their plans. Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.declared;

import org.jspecify.annotations.NullMarked;
