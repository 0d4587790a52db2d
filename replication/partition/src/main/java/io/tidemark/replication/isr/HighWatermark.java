package io.tidemark.replication.isr;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.replication.replica.LocalReplica;

/**
 * Advances a leader's high watermark to the smallest log end offset in the maximal ISR. With {@code flush.messages=1}
 * only flushed records of the leader count. It does not advance while the committed ISR is smaller than
 * {@code min.insync.replicas}. Without that rule of KIP-966 a replica that left the ISR then, and became an eligible
 * leader replica, would lack records that were committed after it had left. Owned by the shard.
 */
final class HighWatermark {
    private final IsrContext context;
    private final LocalReplica local;
    private final Followers followers;
    private final IsrPolicy policy;
    private final IsrNegotiation negotiation;

    HighWatermark(IsrContext context, LocalReplica local, Followers followers, IsrPolicy policy,
            IsrNegotiation negotiation) {
        this.context = context;
        this.local = local;
        this.followers = followers;
        this.policy = policy;
        this.negotiation = negotiation;
    }

    /** Advances the high watermark as far as possible, and returns whether it has changed. */
    boolean advance(BrokerIds committedIsr, int minInsync) {
        long before = local.log().highWatermark();
        if (committedIsr.size() < minInsync || local.log().logEndOffset() == before)
            return false;
        long replicated = local.replicatedOffset();
        long nowMs = context.nowMs();
        for (int i = 0; i < followers.count() && replicated > before; i++) {
            ReplicaProgress follower = followers.get(i);
            if (follower.logEndOffset() < replicated && counts(follower, committedIsr, nowMs))
                replicated = follower.logEndOffset();
        }
        if (replicated <= before)
            return false;
        local.log().advanceHighWatermark(replicated);
        return true;
    }

    private boolean counts(ReplicaProgress follower, BrokerIds committedIsr, long nowMs) {
        return committedIsr.contains(follower.brokerId()) || negotiation.mayContain(follower.brokerId())
                || policy.isJoining(follower, nowMs);
    }
}
