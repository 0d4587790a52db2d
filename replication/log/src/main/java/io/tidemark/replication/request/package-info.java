/**
 * The requests that a partition serves and their results, as plain values and callbacks: produce, fetch, ListOffsets,
 * OffsetForLeaderEpoch and DeleteRecords.
 *
 * <pre>
 *   {@link io.tidemark.replication.request.ProduceRequest}  -> Partition.append        -> {@link io.tidemark.replication.request.ProduceListener}
 *   {@link io.tidemark.replication.request.PartitionFetch}  -> Partition.fetch         -> {@link io.tidemark.replication.request.FetchedPartition}
 *   {@link io.tidemark.replication.request.OffsetQuery}     -> Partition.findOffset    -> {@link io.tidemark.replication.request.FoundOffset}
 *   ReplicaFetching.nextFetch -> {@link io.tidemark.replication.request.FetchPosition} -> the leader's response -> ReplicaFetching.fetched
 * </pre>
 *
 * <p><b>Buffers.</b> A partition owns the buffer of a produce request until it reports that it no longer uses it. The
 * receiver of a {@link io.tidemark.replication.request.FetchedPartition} must release its records.
 *
 * <p><b>Threads.</b> The values are immutable, except for the buffers in them. Callbacks run on the partition's shard.
 */
@NullMarked
package io.tidemark.replication.request;

import org.jspecify.annotations.NullMarked;
