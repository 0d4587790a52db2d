/**
 * Reads a controller's metadata from disk, for an operator's commands and for tests. Nothing in here writes, locks or
 * repairs, so it may be used beside a running node.
 *
 * <pre>
 *   MetadataDirectory --newest snapshot--> image --\
 *                     --LogDump, MetadataLogReader--> entries --> MetadataLogReplay: the image before each entry, as far as known
 * </pre>
 *
 * <p>While a node runs, the end of its log moves, and snapshots and segments are added and deleted:
 * {@link io.tidemark.controller.inspect.LoadedMetadata} starts again when that interferes, a few times. Entries at the
 * end of a log may not be committed, and may still be replaced: raft's commit index is not on disk.
 *
 * <p>Everything blocks and belongs to the calling thread.
 */
@NullMarked
package io.tidemark.controller.inspect;

import org.jspecify.annotations.NullMarked;
