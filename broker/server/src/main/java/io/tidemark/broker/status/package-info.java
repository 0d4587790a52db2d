/**
 * What a node says of itself and of the cluster: operations of the request NodeStatus.
 *
 * <pre>
 *   request -> {@code StatusService}
 *     the node     {@link io.tidemark.broker.status.Readiness}, from values that any thread may read
 *     the cluster  {@link io.tidemark.broker.status.TroubleScan} finds partitions in the newest image,
 *                  {@link io.tidemark.broker.status.ProblemTimes} knows since when, their leaders' shards the lag
 * </pre>
 *
 * <p><b>Threads.</b> The status of the node is put together on the shard of the connection, and needs no other thread:
 * a node whose controllers or disks do not respond still answers. The rest belongs to the shard that applies the
 * metadata, which scans a large cluster in slices.
 */
@NullMarked
package io.tidemark.broker.status;

import org.jspecify.annotations.NullMarked;
