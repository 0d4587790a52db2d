/**
 * Keeps closed segments of partitions in an object store ({@code replication.objectstore}), so that local disks hold
 * only the newest records.
 *
 * <p>The store explains itself: the objects of a partition are its segments and a manifest, which lists them in the order
 * of their offsets. Only the partition's leader writes them. Each name has the leader epoch in it, so a leader that was
 * replaced cannot change what its successor has written ({@link io.tidemark.replication.tier.ObjectNames}).
 *
 * <p>Nothing is deleted or hidden because something is missing. A leader writes only under its
 * {@link io.tidemark.replication.tier.PartitionClaim}, which carries the token of a
 * {@link io.tidemark.replication.objectstore.StoreWriter} and exposes incomplete listings. Segments without a manifest stop it
 * until {@link io.tidemark.replication.tier.FolderRepair} has listed them again.
 *
 * <p><b>Structure.</b> {@link io.tidemark.replication.tier.LeaderTier} is the job of a leader: it uploads segments
 * ({@code LocalSegment}), expires them and compacts them ({@code RemoteCompaction}), and stores each result through
 * {@link io.tidemark.replication.tier.RemotePartition}. {@link io.tidemark.replication.tier.RemoteReads} serves
 * consumers, and {@link io.tidemark.replication.tier.DamagedSegments} tracks the objects that they cannot read.
 * {@link io.tidemark.replication.tier.RestartPoint} finds where a replica without records begins.
 *
 * <p><b>Threads.</b> An {@link io.tidemark.replication.objectstore.ObjectStore} blocks, and is called only on I/O threads, whose
 * results return to the shard as tasks. {@link io.tidemark.replication.tier.RemoteLog} and its parts are immutable.
 */
@NullMarked
package io.tidemark.replication.tier;

import org.jspecify.annotations.NullMarked;
