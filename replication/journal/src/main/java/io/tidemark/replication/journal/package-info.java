/**
 * Writes the logs of a directory, so that no shard waits for a disk. It knows files and directories, not records.
 * docs/internals/journal.md has the format and the reasons.
 *
 * <pre>
 *  shard ── append ──> FileTail ──> readers
 *    │                    │
 *    └── commit ──> CommitRounds ── little pending ──> Journal ── checkpoint ──┐
 *                         │                                                    v
 *                         └──────── much pending ────> LogTail ──────> the segment's file
 * </pre>
 *
 * <p>A {@link io.tidemark.replication.journal.TailDisk} is the entry. Shards only copy into a tail and publish commits,
 * without a lock. One thread of each directory writes its journal. All other threads change a log's files under that
 * log's mutex, and first write what its tail holds.
 */
@NullMarked
package io.tidemark.replication.journal;

import org.jspecify.annotations.NullMarked;
