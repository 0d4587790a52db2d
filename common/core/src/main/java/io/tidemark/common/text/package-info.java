/**
 * Reads text that people supply, in the encodings and with the line endings that editors, Windows and spreadsheets
 * write. All code that reads an operator's file or standard input uses this package, so that a file gives the same
 * result everywhere. Owned by the thread that reads; blocks.
 *
 * <p>{@link io.tidemark.common.text.Printable} prepares such text for a message,
 * {@link io.tidemark.common.text.ClientPattern} bounds a regular expression, and
 * {@link io.tidemark.common.text.SharedJson} has the entries to Jackson; all on any thread.
 */
@NullMarked
package io.tidemark.common.text;

import org.jspecify.annotations.NullMarked;
