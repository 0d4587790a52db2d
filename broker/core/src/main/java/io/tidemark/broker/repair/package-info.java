/**
 * The broker's part in the repair of damaged replicas: it gets intact batches from other replicas, and tracks which
 * replicas are damaged, for the controllers and for the node's status. {@code replication.repair} has the other part,
 * which finds damage and puts batches in place.
 *
 * <pre>
 *   Partition --RepairRequest--> {@link io.tidemark.broker.repair.ReplicaCopies} --Fetch--> leader, or the next replica
 *   Partition --onDamage-------> {@link io.tidemark.broker.repair.DamagedReplicas} --> controllers, status
 * </pre>
 *
 * <p><b>Protocol.</b> A repair reads with Kafka's Fetch request as a consumer does, below the high watermark of a
 * leader or follower: a follower's fetch would change what the leader knows of its progress. It has Kafka's replica id
 * of a debugging consumer. This release then returns all batches; the last one leaves out batches that compaction has
 * emptied at the beginning of a response, as for any consumer.
 *
 * <p><b>Threads.</b> Each shard has its own {@code ReplicaCopies}, with its own connections. {@code DamagedReplicas} is
 * safe on any thread.
 */
@NullMarked
package io.tidemark.broker.repair;

import org.jspecify.annotations.NullMarked;
