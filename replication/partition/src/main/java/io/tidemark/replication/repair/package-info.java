/**
 * Finds damage in a replica's log, and repairs it with batches of the partition's other replicas. docs/internals/log.md
 * describes what counts as damage, and what a crash in between leaves.
 *
 * <pre>
 *   reader, scrub, recovery --damage--> ReplicaRepair --one place--> RepairAttempt --request--> RepairSource
 *                                            |                        |   ^                          |
 *   waiting readers <--------repaired--------+                        |   +---------batches----------+
 *                                                                     +--> SegmentPatch or SegmentRebuild
 * </pre>
 *
 * <p><b>Structure.</b> A {@link io.tidemark.replication.repair.SegmentScan} reads a segment and determines the {@link
 * io.tidemark.replication.repair.DamagedRange}. A {@link io.tidemark.replication.repair.SegmentPatch} writes the
 * missing batches in place; where they do not fit, a {@link io.tidemark.replication.repair.SegmentRebuild} writes a new
 * segment. In a compacted log a {@link io.tidemark.replication.repair.CopyReview} checks the batches first.
 *
 * <p><b>Ports.</b> The broker implements {@link io.tidemark.replication.repair.RepairSource}, which requests batches
 * from other replicas, and {@link io.tidemark.replication.repair.DamageListener}; a simulation has its own. The replica
 * implements {@link io.tidemark.replication.repair.RepairedReplica}.
 *
 * <p><b>Threads.</b> A repair is owned by the partition's shard. Scans, patches and rebuilds block, and run on I/O
 * threads, one at a time for each replica.
 */
@NullMarked
package io.tidemark.replication.repair;

import org.jspecify.annotations.NullMarked;
