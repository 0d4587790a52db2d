/**
 * The compaction of a log: it retains the newest record of each key, no records of aborted transactions, and tombstones
 * for as long as {@code delete.retention.ms} requires. Like Kafka's log cleaner it uses a table of keys with a fixed
 * size, outside of the heap.
 *
 * <p>A {@link io.tidemark.replication.compaction.LogCleaning} goes through the steps of one compaction: a
 * {@code KeyScan} collects the newest offsets of the keys, and {@code SegmentRewrite}s pass the batches of the old
 * segments through a filter into new ones. {@code io.tidemark.replication.log} reads and writes the segments, and
 * replaces them safely.
 *
 * <p><b>Ownership.</b> Each compaction has its own objects, which one thread uses at a time.
 */
@NullMarked
package io.tidemark.replication.compaction;

import org.jspecify.annotations.NullMarked;
