/**
 * The records that share groups have in flight, with the leader of their partition (KIP-932).
 *
 * <pre>
 *   ShareFetch -> {@link io.tidemark.broker.share.partition.ShardSharePartitions} -> {@link io.tidemark.broker.share.partition.SharePartition} -> reads the log, and gives out records under a lock
 *   ShareAcknowledge, an expired lock -> {@link io.tidemark.broker.share.partition.InFlightRecords} -> what changed is stored, then confirmed
 *   another broker leads, or the state was reset -> the share partition ends; the next fetch loads the stored state
 * </pre>
 *
 * <p>A record is given to one session at a time; {@code Delivery} selects those that go together. What a consumer has acknowledged is confirmed once it is stored. {@code StateWriter} has
 * one write at a time for each share partition, which has the changes of all consumers since the last one. {@code
 * Succession} keeps a leader that was replaced from giving out what its successor has seen accepted.
 *
 * <p>{@code RecordAdmission} holds back the records that wait for a retry or, in an ordered group, for their key.
 *
 * <p>All of this is owned by the shard of the partition.
 */
@NullMarked
package io.tidemark.broker.share.partition;

import org.jspecify.annotations.NullMarked;
