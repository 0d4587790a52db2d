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
        long silentMs, boolean inSync) {
    /** Writers that are held back are ahead by about a second, so this lag is no passing one. */
    public static final long FAR_BEHIND_MS = 10_000;

    /** Returns whether it is in the ISR, and yet lacks records that the leader has appended long ago. */
    public boolean isFarBehind(long leaderEndOffset) {
        return inSync && logEndOffset < leaderEndOffset && behindMs >= FAR_BEHIND_MS;
    }
}
