/**
 * The handlers of requests for the records of partitions: Produce, Fetch, ListOffsets, OffsetForLeaderEpoch,
 * DeleteRecords and DescribeProducers.
 *
 * <pre>
 *   request -> partitions by shard -> {@code Partition} on each shard -> results -> response
 * </pre>
 *
 * <p><b>Threads.</b> A request starts on the shard of its connection. Its partitions are processed on the shards
 * that own them, and the shard that completes the last one sends the response.
 */
@NullMarked
package io.tidemark.broker.api.records;

import org.jspecify.annotations.NullMarked;
