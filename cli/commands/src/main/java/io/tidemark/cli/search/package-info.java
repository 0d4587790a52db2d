/**
 * The client of a search, for the command and the console. It asks all leaders for one step at a time, and keeps what is
 * covered in a cursor. One thread owns a search, and blocks on it.
 */
@NullMarked
package io.tidemark.cli.search;

import org.jspecify.annotations.NullMarked;
