/**
 * The log of a partition: appends, reads, flushes, truncation, retention and recovery. The files of its segments are
 * in the subpackage {@code segment}. docs/internals/log.md describes the log with the layouts of the files.
 *
 * <p><b>Parts.</b> A {@link io.tidemark.replication.log.PartitionLog} consists of the parts in {@code LogParts}. Each
 * keeps its share of the state private, and uses only those above it in this list:
 *
 * <pre>
 *   OffsetBounds         log start and end, high watermark, recovery point
 *   LogAvailability      offline, retired or on hold
 *   UnsyncedChanges      the snapshots, epochs and directory entries that the next flush covers
 *   LogIntegrity         which gaps are losses; the damage that recovery has found
 *   AbortedTransactions  the transaction indexes
 *   LogProducers         the producer states and their snapshots
 *   LogAppender          validates, stages and writes batches; rolls segments
 *   LogReader            finds the region for a fetch
 *   LogFlushing          when to flush, and what
 *   LogRetention         removes segments at the start
 *   LogCompaction        what is due for {@code io.tidemark.replication.compaction}
 * </pre>
 *
 * <p><b>Operations.</b> Rarer work is done by objects that are created for it and take the parts that they need:
 * {@code LogRecovery} and {@code ClosedLogState} open a log, and {@code LogClosing} closes it; {@code LogTruncation}
 * removes its end; {@code LogRestoration} and {@code SegmentReplacement} serve repairs and compaction, and
 * {@code LogRelocation} moves; {@code TimestampLookup} and {@code NextRecordLookup} search it. A {@code GroupCommit}
 * runs its flushes in the background.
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
