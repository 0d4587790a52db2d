/**
 * {@code tidemark records}: deletes the oldest records of a topic. Without the operator's consent it
 * only shows what would be lost. Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.records;

import org.jspecify.annotations.NullMarked;
