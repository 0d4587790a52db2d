/**
 * This broker's copy of a partition, whatever its role: the log, its flushes, and the work on it in the background.
 * Nothing here knows of leaders and followers; {@code replication.partition} builds them on top.
 *
 * <p><b>Structure.</b> {@link io.tidemark.replication.replica.LocalReplica} has the current log and its directory,
 * which only this package can replace. {@link io.tidemark.replication.replica.LogTrimming} removes records from the
 * start of the log. {@link io.tidemark.replication.replica.LogJobs} truncates its end, owns the other jobs, and
 * decides which may run at the same time: {@code ReplicaCleaning} (compaction), {@code ReplicaMoving} (the move to
 * another log directory), {@code ReplicaScrubbing}, which finds damage, and {@link
 * io.tidemark.replication.repair.ReplicaRepair}, which repairs it.
 *
 * <p><b>Threads.</b> Everything is owned by the partition's shard. Work that may block runs on the I/O threads of the
 * {@link io.tidemark.replication.replica.JobContext}, and returns its result as a task.
 */
@NullMarked
package io.tidemark.replication.replica;

import org.jspecify.annotations.NullMarked;
