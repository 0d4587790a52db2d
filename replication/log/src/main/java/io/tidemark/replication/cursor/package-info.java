/**
 * Iterates over the batches that a read has returned, from a log, from remote storage or from another broker. A
 * {@link io.tidemark.replication.cursor.BatchCursor} finds the whole batches, and asks
 * {@link io.tidemark.replication.cursor.AbortedRanges} which of them a {@code read_committed} reader must skip. Each
 * object belongs to one thread.
 */
@NullMarked
package io.tidemark.replication.cursor;

import org.jspecify.annotations.NullMarked;
