package io.tidemark.replication.tier;

/**
 * How far the remote part of a log is compacted. A tombstone is removed in two steps, so that a reader that has got the
 * deleted value finds it: when all older values of its key are gone, also from the brokers' disks, it begins to expire;
 * {@code delete.retention.ms} later a compaction removes it.
 *
 * @param endOffset the offset below which each key has one record
 * @param firstTombstone the offset of the first tombstone below that, or {@link #NO_TOMBSTONE}
 * @param expiringBelow the offset below which tombstones have begun to expire; 0 if none has
 * @param expiringSinceMs when they began to
 */
record CleanedPart(long endOffset, long firstTombstone, long expiringBelow, long expiringSinceMs) {
    static final long NO_TOMBSTONE = -1;

    /** Nothing was compacted yet. */
    static final CleanedPart NONE = new CleanedPart(0, NO_TOMBSTONE, 0, 0);

    /** Lets the tombstones below the first offset on the leader's disk begin to expire, unless others still do. */
    CleanedPart expiring(long localStartOffset, long nowMs) {
        long below = Math.min(endOffset, localStartOffset);
        boolean begins = expiringBelow == 0 && firstTombstone != NO_TOMBSTONE && firstTombstone < below;
        return begins ? new CleanedPart(endOffset, firstTombstone, below, nowMs) : this;
    }

    /** Returns the offset below which tombstones may be removed; 0 if none may. */
    long expiredBelow(long deleteRetentionMs, long nowMs) {
        return nowMs - expiringSinceMs >= deleteRetentionMs ? expiringBelow : 0;
    }

    /** Returns the state after a compaction that has removed the tombstones below {@code removedBelow}. */
    CleanedPart after(long newEndOffset, long newFirstTombstone, long removedBelow) {
        return removedBelow == expiringBelow ? new CleanedPart(newEndOffset, newFirstTombstone, 0, 0)
                : new CleanedPart(newEndOffset, newFirstTombstone, expiringBelow, expiringSinceMs);
    }

    /** Returns the state of a log that is cut at an offset. */
    CleanedPart endingAt(long offset) {
        return new CleanedPart(Math.min(endOffset, offset), firstTombstone, Math.min(expiringBelow, offset),
                expiringSinceMs);
    }
}
