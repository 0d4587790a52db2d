/**
 * Validates a producer's batch before it is appended to its partition.
 *
 * <pre>
 *   Produce -> {@link io.tidemark.broker.produce.BatchFrame} finds the one batch in a partition's bytes
 *           -> {@link io.tidemark.broker.produce.RecordChecks} validates its records and corrects its header -> Partition.append
 * </pre>
 *
 * <p>Most batches are appended unchanged. Their records are read all the same, and decompressed for it: a wrong
 * header could delay the deletion of a segment, and unreadable records would block every consumer.
 *
 * <p><b>Threads.</b> All functions here depend only on their arguments and are safe on any thread; each thread has
 * its own buffers for decompression ({@code DirectDecompression}, and {@code DecompressionBuffers} for streams).
 * Decompression runs on the partition's shard, or on the {@link io.tidemark.broker.produce.ValidationThreads} while it
 * would limit that shard. Its size is bounded by
 * {@link io.tidemark.replication.log.LogConfig.RecordRules#MAX_UNPACKED_BYTES} or a multiple of the batch's size.
 */
@NullMarked
package io.tidemark.broker.produce;

import org.jspecify.annotations.NullMarked;
