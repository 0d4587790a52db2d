/**
 * The log of a partition: appends, reads, flushes, truncation, retention and recovery, with the segments and indexes
 * that it consists of. docs/internals/log.md describes it with the layouts of the files.
 *
 * <p><b>Structure.</b> A {@link io.tidemark.replication.log.PartitionLog} consists of one {@code LogState} and a few
 * small classes that work on it: {@code LogAppender} validates, stages and writes batches, {@code LogReader} finds the
 * region for a fetch, {@link io.tidemark.replication.log.TimestampLookup} finds an offset by time,
 * {@link io.tidemark.replication.log.LogFlushing} and {@link io.tidemark.replication.log.GroupCommit} sync it to disk,
 * {@code LogTruncation} and {@code LogRetention} remove records at its end and its start, {@code LogRecovery} opens it,
 * and {@link io.tidemark.replication.log.LogClosing} closes it. A {@code Segment} is a file of batches with its two
 * indexes. Compaction is in {@code io.tidemark.replication.compaction}; here a {@code DirtySearch} finds what is left
 * for it, and a {@link io.tidemark.replication.log.SegmentReplacement} puts its segments into the log.
 *
 * <p><b>Ownership.</b> A log, with everything that belongs to it, is owned by one thread, its partition's shard: there
 * are no locks and no copies. It shares a {@link io.tidemark.replication.log.segment.LogEnvironment} (ports, scratch memory,
 * the limit on open files) with the other logs of that thread. A {@link io.tidemark.replication.log.LogFlush} and a
 * {@link io.tidemark.replication.log.SegmentDeletion} have everything that they need, and run on an I/O thread.
 *
 * <p><b>Data flow.</b> A batch is validated in the buffer that it was received in, gets its offsets there, and is
 * staged. One gathering write per iteration of the event loop writes all staged batches, and only then the log end
 * offset advances. Readers get a region of the file, not its bytes. All disk access goes through
 * {@link io.tidemark.common.port.Disk}.
 *
 * <p><b>Failures.</b> An {@code IOException} takes the log and its directory offline ({@link
 * io.tidemark.replication.log.LogOfflineException}). A rejected batch and damaged bytes are results. A violated
 * invariant goes to the fault handler.
 */
@NullMarked
package io.tidemark.replication.log;

import org.jspecify.annotations.NullMarked;
