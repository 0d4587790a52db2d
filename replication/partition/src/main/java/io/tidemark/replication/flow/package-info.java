/**
 * Back-pressure: a leader appends clients' batches only as fast as its followers copy them.
 * docs/internals/replication.md explains the rules.
 *
 * <p><b>Structure.</b> Each {@link io.tidemark.replication.flow.IncomingWrite} passes the
 * {@link io.tidemark.replication.flow.WriteGate} of its partition before it is appended. The gate holds it back while
 * the partition's {@code ReplicationWindow} is full. A window follows the partition's own rate of replication; to grow,
 * it borrows from the {@link io.tidemark.replication.flow.SharedWindow} of the shard. While followers outside the ISR
 * do not gain on the writers, the shard's {@code CatchUpPace} also limits their rate. A write that is held back keeps
 * its request's memory, so the broker stops reading that connection, and TCP slows the client down.
 *
 * <p>On a slow disk, a {@link io.tidemark.replication.flow.ConnectionPace} limits all records of one connection, from a
 * client or from a leader, before they reach their partitions. docs/internals/slow-disks.md has those rules.
 *
 * <p><b>Threads.</b> A connection's pace is owned by the connection's shard, and everything else by the partition's.
 */
@NullMarked
package io.tidemark.replication.flow;

import org.jspecify.annotations.NullMarked;
