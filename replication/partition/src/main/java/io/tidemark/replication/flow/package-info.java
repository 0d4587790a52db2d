/**
 * Back-pressure: a leader appends clients' batches only as fast as its disk takes them, and with acks=all only as fast as
 * its followers copy them. docs/internals/replication.md explains the rules.
 *
 * <p><b>Structure.</b> Each {@link io.tidemark.replication.flow.IncomingWrite} passes the
 * {@link io.tidemark.replication.flow.WriteGate} of its partition before it is appended. The gate has two budgets: the
 * connection's turn at the disk, and the partition's {@code ReplicationWindow}. A window follows the partition's own rate of
 * replication; to grow, it borrows from the {@link io.tidemark.replication.flow.SharedWindow} of the shard. While followers
 * outside the ISR do not gain on the writers, the shard's {@code CatchUpPace} also limits their rate. A write that is held
 * back keeps its request's memory, so the broker stops reading that connection, and TCP slows the client down.
 *
 * <p><b>Threads.</b> Everything is owned by the partition's shard.
 */
@NullMarked
package io.tidemark.replication.flow;

import org.jspecify.annotations.NullMarked;
