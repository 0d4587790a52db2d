/**
 * One partition on one broker: the replica that leads or follows, on top of its log. docs/internals/replication.md
 * explains the protocol with examples.
 *
 * <pre>
 *                    assign: leads                        assign: another leads
 *      +------------------------------ Settling ------------------------------+
 *      v                                 |   ^                                v
 *   Leader  <---- assign: leads ---------|---|---------------------------  Follower
 *      |    ----- assign: another leads -|---|-------------------------->     |
 *      |                                 |   |     response: logs diverge, |
 *      |                                 |   +--- or the leader starts later -+
 *      |                                 v        (cut by an I/O thread, then by the newest assignment)
 *      +--- disk failed, removed ---> Offline <--- disk failed, removed ------+
 * </pre>
 *
 * <p><b>Structure.</b> A {@link io.tidemark.replication.partition.Partition} is the replica and the entry point of
 * this package. Its {@code PartitionRole} is {@code Leader}, {@code Follower}, {@code Settling} or {@code Offline}; the
 * {@code PendingRequests} outlast the roles. A leader takes batches through {@code LeaderAppends}, and reaches the part
 * of the log in remote storage through {@code LeaderTiering}. A follower turns each response of its leader into a
 * {@code FollowerStep}, which {@code ReplicaFetching} carries out.
 *
 * <p>Two packages lie below this one: {@code replication.isr} has a leader's ISR and high watermark, and builds on
 * {@code replication.replica}, which has the log and the background work on it.
 *
 * <p><b>Threads.</b> A partition and all its parts are owned by one shard and called only on it. Work that may block
 * runs on the I/O threads of the {@link io.tidemark.replication.partition.ReplicaContext} and returns its result as a
 * task.
 *
 * <p><b>Data flow.</b> A batch is staged in the log. At the end of the shard's turn all staged batches are written at
 * once ({@code TurnWrites}), and only then are requests answered. A fetch returns a region of a segment file. The
 * partition reaches the outside through small ports: {@link io.tidemark.replication.metadata.IsrProposer},
 * {@link io.tidemark.replication.metadata.ClusterMetadata}, {@link io.tidemark.replication.partition.FetchSchedule}, and
 * one listener per request.
 *
 * <p><b>Failures.</b> Expected failures are returned as Kafka error codes. A disk failure makes the partition
 * {@code Offline}.
 */
@NullMarked
package io.tidemark.replication.partition;

import org.jspecify.annotations.NullMarked;
