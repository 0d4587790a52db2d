/**
 * The state of the cluster that results from its events. A {@link io.tidemark.common.metadata.image.ClusterImage} is
 * immutable; replaying records on it creates the next one:
 *
 * <pre>
 *   image --replay(records, end offset)--> ClusterDelta: before, after, changed keys
 *   image --ImageWriter--> header, records, footer --ImageReader--> an equal image
 * </pre>
 *
 * Every node replays the same records by the same code, so at the same offset all have equal images. A controller bases
 * its decisions on an image, a broker reacts to a delta.
 *
 * <p><b>What a change costs.</b> {@link io.tidemark.common.metadata.image.ImageReplay} collects the changes of any number of
 * records in mutable copies, and then updates persistent maps and chunked vectors: replaying k changes takes time
 * proportional to k, and to the logarithm of the number of topics for each topic that changes. Images share the memory
 * of what did not change.
 *
 * <p><b>Records that contradict the image</b> are not applied. They cause a
 * {@link io.tidemark.common.metadata.image.ContradictingRecord}, which is a broken invariant when a log is replayed.
 * Values (a {@link io.tidemark.common.metadata.image.PartitionImage}, a
 * {@link io.tidemark.common.metadata.image.BrokerImage} ...) check their invariants in their constructors; transitions,
 * such as epochs that only increase, are checked where an event is applied.
 *
 * <p><b>Unknown fields and records</b> of newer nodes are kept and written to snapshots: fields with the value that
 * they belong to, records unmodified and up to a bound.
 *
 * <p><b>Threads.</b> Images and deltas are safe on any thread. Replays, readers and writers belong to the thread that
 * created them. Nothing here blocks or does I/O.
 */
@NullMarked
package io.tidemark.common.metadata.image;

import org.jspecify.annotations.NullMarked;
