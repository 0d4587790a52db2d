/**
 * Appends the records of topics with {@code scheduler.enable} to their targets when they are due.
 *
 * <p>The log of such a partition is the only state: a record is a schedule, a later one of its key replaces it, and a
 * tombstone ends it. {@link ScheduleAdmission} checks what producers write. The leader's {@link PartitionScheduler}
 * replays the committed log into a {@link ScheduleIndex}, and delivers by {@link DeliveryRound}s, each of which is one
 * transaction.
 *
 * <p>All state is owned by the partition's shard. I/O threads read and parse the batches
 * ({@link io.tidemark.replication.fetch.LogScanner}).
 */
@NullMarked
package io.tidemark.broker.scheduler;

import org.jspecify.annotations.NullMarked;
