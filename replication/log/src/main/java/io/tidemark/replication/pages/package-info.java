/**
 * The page cache under a log directory: which bytes of an open file can be read without waiting
 * ({@link io.tidemark.replication.pages.CachedPages}), and the threads that load the others
 * ({@link io.tidemark.replication.pages.ReadThreads}).
 *
 * <p><b>Ownership.</b> Both are safe on any thread, since the shard of a connection sends what the shard of a partition
 * has found.
 */
@NullMarked
package io.tidemark.replication.pages;

import org.jspecify.annotations.NullMarked;
