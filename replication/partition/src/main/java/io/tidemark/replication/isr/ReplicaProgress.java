package io.tidemark.replication.isr;

import io.tidemark.replication.metadata.IsrMember;

/**
 * The progress of a follower, which its leader tracks from its fetches in this leader epoch. Times are in
 * milliseconds of the monotonic clock. Owned by the shard.
 */
final class ReplicaProgress {
    static final long UNKNOWN = -1;

    private final int brokerId;
    private long brokerEpoch = IsrMember.ANY_EPOCH;
    private long logStartOffset = UNKNOWN;
    private long logEndOffset = UNKNOWN;
    private long lastFetchMs;
    private long leaderEndAtLastFetch = UNKNOWN;
    private long lastCaughtUpMs;

    /**
     * @param sinceMs counts as its last fetch and as the time it was caught up until it fetches: a new leader gives
     *     its ISR that much time
     */
    ReplicaProgress(int brokerId, long sinceMs) {
        this.brokerId = brokerId;
        this.lastFetchMs = sinceMs;
        this.lastCaughtUpMs = sinceMs;
    }

    int brokerId() {
        return brokerId;
    }

    /** The broker epoch of its last fetch, or {@link IsrMember#ANY_EPOCH}. */
    long brokerEpoch() {
        return brokerEpoch;
    }

    /** The offset of its last fetch. It has everything below it, flushed if {@code flush.messages=1}. */
    long logEndOffset() {
        return logEndOffset;
    }

    long logStartOffset() {
        return logStartOffset;
    }

    long lastCaughtUpMs() {
        return lastCaughtUpMs;
    }

    long lastFetchMs() {
        return lastFetchMs;
    }

    /**
     * Records a fetch. A follower that fetches from the leader's log end offset is caught up now; one that fetches
     * from where that offset was at its previous fetch was caught up then.
     *
     * @return false if the fetch has an older broker epoch and is ignored
     */
    boolean fetched(long epoch, long fetchOffset, long followerLogStart, long leaderEndOffset, long nowMs) {
        if (epoch < brokerEpoch)
            return false;
        if (fetchOffset >= leaderEndOffset)
            lastCaughtUpMs = nowMs;
        else if (fetchOffset >= leaderEndAtLastFetch && leaderEndAtLastFetch != UNKNOWN)
            lastCaughtUpMs = Math.max(lastCaughtUpMs, lastFetchMs);
        brokerEpoch = epoch;
        logEndOffset = fetchOffset;
        logStartOffset = followerLogStart;
        leaderEndAtLastFetch = leaderEndOffset;
        lastFetchMs = nowMs;
        return true;
    }

    /** Returns whether it is at the leader's log end offset, or was caught up within the last {@code maxLagMs}. */
    boolean isCaughtUp(long leaderEndOffset, long nowMs, long maxLagMs) {
        return logEndOffset == leaderEndOffset || wasCaughtUp(nowMs, maxLagMs);
    }

    /** Returns whether it was caught up within the last {@code maxLagMs}. */
    boolean wasCaughtUp(long nowMs, long maxLagMs) {
        return nowMs - lastCaughtUpMs <= maxLagMs;
    }

    /** Restarts its times: the leader itself was stalled, and cannot tell which followers were silent. */
    void resetTimes(long nowMs) {
        lastFetchMs = nowMs;
        lastCaughtUpMs = Math.max(lastCaughtUpMs, nowMs);
    }

    @Override
    public String toString() {
        return "replica " + brokerId + " (broker epoch " + brokerEpoch + ") at " + logEndOffset;
    }
}
