/**
 * Copies the records of mirrored partitions. Each shard fetches for the partitions that it leads, over connections of
 * its own, and owns all of that state; batches go from the response's buffer into the log.
 *
 * <pre>
 *   MirrorCopies           the node: passes each image to the shards
 *     ShardMirror          one mirror on one shard; its SourceLocator finds the source's leaders
 *       SourceFetcher      one broker of the source, and its SourceBroker
 *         CopySession      one partition at that broker, from the comparison of both logs to the first error
 *       PartitionCopy      one partition in one leader epoch here: its state and its lag
 * </pre>
 */
@NullMarked
package io.tidemark.broker.mirror.copy;

import org.jspecify.annotations.NullMarked;
