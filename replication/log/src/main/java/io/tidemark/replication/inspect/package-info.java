/**
 * Read-only access to log directories, for operators' tools and for tests. Nothing in this package writes, locks or
 * repairs, so it may be used while a node is running; then the end of an active segment changes while it is read, and
 * is reported as being written, not as damaged.
 *
 * <p>All methods block and run on the caller's thread. A {@link LogTree} finds the partitions; {@link PartitionCheck},
 * {@link PartitionSummary} and {@link LogDump} read one of them, and return immutable results or pass them to a sink
 * one by one. Memory is bounded, whatever the files contain. Only {@code io.tidemark.replication.log} decodes the
 * files.
 */
@NullMarked
package io.tidemark.replication.inspect;

import org.jspecify.annotations.NullMarked;
