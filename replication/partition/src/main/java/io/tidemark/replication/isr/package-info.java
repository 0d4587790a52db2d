/**
 * What a leader knows of the other replicas, and what follows from it: the ISR and the high watermark.
 * docs/internals/replication.md explains the rules.
 *
 * <p><b>Structure.</b> {@link io.tidemark.replication.isr.IsrTracker} is the entry point, one for each leader epoch.
 * Fetches update the {@code ReplicaProgress} of the {@code Followers}. From that, {@code IsrPolicy} computes which
 * replicas belong into the ISR, and {@code IsrNegotiation} proposes the change to the controllers. The
 * {@link io.tidemark.replication.isr.LeaderLease} detects that the leader is cut off. What concerns a follower's whole broker
 * is in the {@link io.tidemark.replication.isr.IsrContext}: {@code SilentBrokers} for the shard, and {@code FollowerLinks}
 * for the node. No request waits or is answered here.
 *
 * <p><b>Threads.</b> Everything but {@code FollowerLinks} is owned by the partition's shard.
 */
@NullMarked
package io.tidemark.replication.isr;

import org.jspecify.annotations.NullMarked;
