/**
 * How far groups are behind, for the page of metrics. The names are those of the well-known exporter for consumer lag.
 *
 * <pre>
 *   a request for metrics -> {@code GroupLag}
 *        committed offsets   <- the coordinators on this broker: one immutable value for each
 *        starts of queues    <- {@code QueueStarts}: the coordinators of their states
 *        ends of partitions  <- {@code ReplicaEnds}: the shards of the replicas that are in sync, in slices
 *                            <- {@code RemotePartitions}: what their leaders told last, for all others
 *        ages of records     <- the headers of the batches at the committed offsets, from the same places
 * </pre>
 *
 * <p><b>Other brokers.</b> A request for metrics waits only for the starts of queues, and briefly. While there are such
 * requests, a background job asks the leaders every few seconds; when they end, so does it.
 *
 * <p><b>Threads.</b> {@code GroupLag} belongs to the thread of the metrics, {@code RemotePartitions} to one shard.
 */
@NullMarked
package io.tidemark.broker.group.lag;

import org.jspecify.annotations.NullMarked;
