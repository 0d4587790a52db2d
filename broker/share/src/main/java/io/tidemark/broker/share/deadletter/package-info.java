/**
 * Writes what share groups have given up to their dead-letter topics (KIP-1191): one record for each offset, a letter,
 * which is a copy with further headers that say where the record was and why it was given up.
 *
 * <pre>
 *   the leader of a share partition
 *      | write
 *      v
 *   {@link io.tidemark.broker.share.deadletter.DeadLetterWriter} --by dead-letter partition--> {@link io.tidemark.broker.share.deadletter.DeadLetterWriter.LetterQueue}
 *                                                        |  one batch at a time, with contents from {@link io.tidemark.broker.share.deadletter.RecordCopier}
 *                                                        v
 *                                                     {@link io.tidemark.broker.peer.BrokerClient} --> its leader, here or elsewhere
 * </pre>
 *
 * <p><b>Nothing is lost</b> as long as this broker leads the source partition: a batch that fails is rebuilt and sent
 * again, with a growing pause. Each time the group's config and the topic are looked up again, since both may change
 * meanwhile. Letters that their topic cannot take are held and tried again, with a warning that names the cause.
 *
 * <p><b>Memory.</b> What waits is only a range of offsets. Contents are read when their batch is being built, and
 * {@link io.tidemark.broker.share.deadletter.CopyBudget} limits those of all batches. There is no limit on waiting
 * ranges of its own: a range ends only when its records are written, and until then they count as in flight in their
 * share partition, which {@code share.partition.max.record.locks} limits.
 *
 * <p><b>Threads.</b> One shard owns all state. The shards of the source partitions look up where records are, and I/O
 * threads read them.
 */
@NullMarked
package io.tidemark.broker.share.deadletter;

import org.jspecify.annotations.NullMarked;
