/**
 * Record batches: their format, the scanner that reads them from a file, the checks of a follower, and the results of
 * appending to a log and reading from it. The comment of {@code RecordBatch} shows the layout of a batch.
 *
 * <p>A {@link io.tidemark.replication.record.RecordBatch} is a reusable view of the bytes; only
 * {@link io.tidemark.replication.record.RecordInput} decompresses records. A
 * {@link io.tidemark.replication.record.LogRegion} is a range of a segment's file that the network sends; its file
 * stays open until the last user has released it.
 *
 * <p><b>Ownership.</b> Views and scanners belong to one thread. Regions may be read and released on any thread. Damage
 * in a batch is part of a result, not an I/O error.
 */
@NullMarked
package io.tidemark.replication.record;

import org.jspecify.annotations.NullMarked;
