/**
 * The small files beside the segments of a log: atomic replacement, Kafka's text format of checkpoints, file names with
 * offsets, and the leader epochs of a log (KIP-101), which have a file of this format.
 *
 * <p>A file is replaced as a whole, so that a power failure leaves the old content or the new one. A file with invalid
 * content is reported by a checked exception of its own, since the disk works; the caller rebuilds the content from the
 * log, or reports it to the operator.
 *
 * <p><b>Ownership.</b> All methods that access files block. The leader epochs are owned by the shard of their
 * partition, which encodes them; an I/O thread writes the text.
 */
@NullMarked
package io.tidemark.replication.checkpoint;

import org.jspecify.annotations.NullMarked;
