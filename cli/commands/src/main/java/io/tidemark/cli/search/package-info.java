/**
 * {@code tidemark search}: has the leaders search a range of a topic, and prints the records that match. Owned by the
 * command's main thread.
 */
@NullMarked
package io.tidemark.cli.search;

import org.jspecify.annotations.NullMarked;
