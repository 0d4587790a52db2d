/**
 * All logs of a node, in its {@code log.dirs}: opening them at the start, creating, moving and deleting them, and
 * closing them at the shutdown. It also contains the log of the metadata quorum, which is outside of any log directory.
 *
 * <p>A {@link io.tidemark.replication.directory.LogStore} has one
 * {@link io.tidemark.replication.directory.LogDirectory} for each configured directory, with its lock, its
 * {@code meta.properties} and its checkpoints. Markers of a clean shutdown and of the broker's epoch show at the next
 * start whether logs need a recovery, and whether they may have lost records; {@code PreviousRun} has what the start
 * has read of them. docs/internals/log.md has the files, and the steps of a move between directories.
 *
 * <p><b>Ownership.</b> Stores and directories are thread-safe, and their methods block unless they say otherwise. The
 * logs in them belong to their partitions' shards.
 *
 * <p><b>Failures.</b> An I/O error takes one directory with all of its logs offline; the others continue.
 */
@NullMarked
package io.tidemark.replication.directory;

import org.jspecify.annotations.NullMarked;
