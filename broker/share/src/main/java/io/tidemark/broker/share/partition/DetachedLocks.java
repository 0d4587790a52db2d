package io.tidemark.broker.share.partition;

/**
 * What a share partition has seen of receivers over HTTP lately. Their records are owned by locks instead of sessions: the
 * owner of a lock is negative, and that of a session positive. Owned by the shard.
 */
public final class DetachedLocks {
    /** For how long a fetch or an expiry is reported. */
    static final int RECENT_MS = 300_000;

    /** Counts the records whose locks have expired since the last quiet period of {@link #RECENT_MS}. */
    public record RecentUse(boolean hasReceivers, long expiredRecords) {}

    private long usedUntilMs = Long.MIN_VALUE;
    private long expiredUntilMs = Long.MIN_VALUE;
    private long expiredRecords;

    /** Returns the owner for some random bits. */
    public static long owner(long bits) {
        return bits | Long.MIN_VALUE;
    }

    public static boolean isOwner(long owner) {
        return owner < 0;
    }

    void onTake(long owner, long nowMs) {
        if (isOwner(owner))
            usedUntilMs = nowMs + RECENT_MS;
    }

    void onExpired(long records, long nowMs) {
        if (records == 0)
            return;
        expiredRecords = recentUse(nowMs).expiredRecords() + records;
        expiredUntilMs = nowMs + RECENT_MS;
    }

    RecentUse recentUse(long nowMs) {
        return new RecentUse(nowMs < usedUntilMs, nowMs < expiredUntilMs ? expiredRecords : 0);
    }
}
