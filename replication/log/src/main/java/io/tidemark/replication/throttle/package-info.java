/**
 * Rate limits for the copying of replicas between brokers (KIP-73), so that a reassignment, or a broker that returns
 * with an empty disk, leaves capacity for clients.
 *
 * <p>A node has one {@link io.tidemark.replication.throttle.ReplicationThrottle} for what it sends as a leader and one
 * for what it fetches as a follower. The partition determines which replicas are throttled; this package only counts
 * bytes. {@link io.tidemark.replication.throttle.BalanceThrottle} applies to copies of the automatic balance alone.
 *
 * <p><b>Threads.</b> All shards of a node use the same throttles, without locks.
 */
@NullMarked
package io.tidemark.replication.throttle;

import org.jspecify.annotations.NullMarked;
