/**
 * The replicas that this broker holds: their assignment to shards, and the application of metadata changes to them.
 *
 * <pre>
 *   ClusterDelta -> {@link io.tidemark.broker.replica.ReplicaHost} --task per partition--> {@link io.tidemark.broker.replica.ShardReplicas} -> Partition.assign
 *                                             opening and deleting run on I/O threads
 *   Partition -> ISR proposal -> {@link io.tidemark.broker.replica.AlterPartitionSender} --AlterPartition--> the active controller
 * </pre>
 *
 * <p><b>Threads.</b> A {@link io.tidemark.broker.replica.ShardReplicas} and its partitions are owned by one shard.
 * The host is called on the shard that replays the metadata, and schedules tasks on the others in the order of the
 * deltas. A partition's name keeps its {@linkplain io.tidemark.broker.placement shard} until that has released the
 * replica, so a topic that is deleted and created again is handled by the shards that are still deleting the old logs.
 *
 * <p><b>Stale metadata.</b> {@link io.tidemark.broker.replica.ControllerContact} tracks when the controllers last
 * answered; {@link io.tidemark.broker.replica.MetadataCache} tracks the partitions that this broker leads according to
 * its image although another broker has probably replaced it. ISR changes of the partitions that it leads are logged,
 * one line per broker.
 *
 * <p><b>Failures.</b> If a log cannot be opened, requests for its partition fail with KAFKA_STORAGE_ERROR; the other
 * partitions are not affected.
 */
@NullMarked
package io.tidemark.broker.replica;

import org.jspecify.annotations.NullMarked;
