/**
 * What a leader knows of the other replicas, and what follows from it: the ISR and the high watermark.
 * docs/internals/replication.md explains the rules.
 *
 * <p><b>Structure.</b> {@link io.tidemark.replication.isr.IsrTracker} is the entry point, one for each leader epoch.
 * Fetches update the {@code ReplicaProgress} of the {@code Followers}. From that, {@code IsrPolicy} computes which
 * replicas belong into the ISR, {@code IsrNegotiation} proposes the change to the controllers, and
 * {@code HighWatermark} advances over what the maximal ISR has. {@code LeaderLease} detects that the leader is
 * cut off, and {@code ReadReplicaSelector} finds a follower for a consumer. The leaders of a shard share an {@link
 * io.tidemark.replication.isr.IsrContext} with its {@code SilentBrokers}. No request waits or is answered here.
 *
 * <p><b>Threads.</b> Everything is owned by the partition's shard.
 */
@NullMarked
package io.tidemark.replication.isr;

import org.jspecify.annotations.NullMarked;
