package io.tidemark.replication.request;

/**
 * The progress of a follower as its leader sees it.
 *
 * @param logStartOffset its log start offset, or -1 before its first fetch in this leader epoch
 * @param logEndOffset its log end offset, or -1 before its first fetch in this leader epoch
 * @param behindMs milliseconds since it was last caught up
 * @param silentMs milliseconds since its last fetch of this partition, which it fetches only while there are records
 *     that it lacks
 * @param inSync whether it is in the ISR; otherwise it is out of sync (OSR)
 */
public record FollowerView(int brokerId, long logStartOffset, long logEndOffset, long behindMs,
        long silentMs, boolean inSync) {}
