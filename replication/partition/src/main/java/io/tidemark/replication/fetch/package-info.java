/**
 * Fetches over several partitions of one shard, which complete or wait together ({@link
 * io.tidemark.replication.fetch.ShardFetchSession}). A request with partitions of several shards has one for each; the
 * caller joins their results. {@link io.tidemark.replication.fetch.OffsetLookup} waits for an offset in the same way.
 *
 * <p>Features of the broker read a leader's log through {@link io.tidemark.replication.fetch.LeaderReader}, and have its
 * records parsed on an I/O thread by {@link io.tidemark.replication.fetch.LogScanner}.
 *
 * <p>Everything is owned by the shard of the partitions. Records are returned as regions of files, which the receiver
 * releases.
 */
@NullMarked
package io.tidemark.replication.fetch;

import org.jspecify.annotations.NullMarked;
