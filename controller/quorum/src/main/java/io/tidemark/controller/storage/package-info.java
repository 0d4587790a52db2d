/**
 * JRaft's storage. The log of the single raft group is {@code __cluster_metadata-0}, on the same segments as every
 * partition's log; the raft index is the offset, the term is the leader epoch, and each entry is a record batch with
 * one record.
 *
 * <p><b>Ownership.</b> JRaft has its own threads, so nothing here is confined to a shard:
 * {@link io.tidemark.controller.storage.SegmentLogStorage} is written by JRaft's single disk thread and read by any,
 * under a lock that is never held during an fsync of appended entries. Nothing here may be called from a shard.
 *
 * <p><b>Data flow.</b> The disk thread appends a group of entries with one write and one fsync, and the return value
 * is this node's acknowledgement. Followers that are close behind are served from memory, others from the segments, a
 * chunk at a time.
 *
 * <p><b>Failures.</b> A failed disk or an unreadable entry stops the raft node: a voter that has lost its vote or
 * acknowledged entries is worse than one that is down. {@code docs/internals/quorum.md} has the file formats and the
 * possible states after a crash.
 */
@NullMarked
package io.tidemark.controller.storage;

import org.jspecify.annotations.NullMarked;
