/**
 * What a replica exchanges with the controllers: the part of a partition's metadata that its replicas act on
 * ({@link io.tidemark.replication.metadata.PartitionRegistration}), the state of the cluster's brokers, and the ISR
 * changes that a leader proposes ({@link io.tidemark.replication.metadata.IsrProposal}, Kafka's AlterPartition).
 *
 * <p>The broker implements the two ports of this package, for the metadata and for the proposals; a simulation has its
 * own. A proposal carries the leader epoch, the partition epoch and the broker epochs for which it was made, so that
 * the controllers can refuse a stale one.
 *
 * <p><b>Threads.</b> The values are immutable. The ports are called on the partition's shard, and report the outcome of
 * a proposal on it.
 */
@NullMarked
package io.tidemark.replication.metadata;

import org.jspecify.annotations.NullMarked;
