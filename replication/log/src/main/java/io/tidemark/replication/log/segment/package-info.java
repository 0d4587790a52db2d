/**
 * The segments of a log: files of record batches with their offset and time indexes. This package finds a batch in a
 * file, verifies it and rebuilds an index; the package above decides what is appended, and which segments exist.
 * docs/internals/log.md has the layouts of the files.
 *
 * <p><b>Structure.</b> A {@link io.tidemark.replication.log.segment.SegmentList} has the
 * {@link io.tidemark.replication.log.segment.Segment}s of one log, and
 * {@link io.tidemark.replication.log.segment.SegmentFiles} their names. A segment opens its files when it is used, and
 * {@code OpenFiles} closes those that were used least recently.
 *
 * <p><b>Ownership.</b> A segment is owned by its log's thread. It shares a
 * {@link io.tidemark.replication.log.segment.LogEnvironment} (ports, scratch memory, the limit on open files) with the
 * other segments of that thread. Other threads read closed segments through a
 * {@link io.tidemark.replication.log.segment.SegmentBatchReader} with an environment of their own.
 *
 * <p><b>Failures.</b> Damaged bytes and a missing file are a {@link io.tidemark.replication.record.DamagedLogException};
 * any other {@code IOException} is a failure of the disk.
 */
@NullMarked
package io.tidemark.replication.log.segment;

import org.jspecify.annotations.NullMarked;
