package io.tidemark.replication.isr;

import io.tidemark.replication.metadata.IsrMember;

/**
 * The progress of a follower, which its leader tracks from its fetches in this leader epoch. Times are in
 * milliseconds of the monotonic clock. Owned by the shard.
 */
final class ReplicaProgress {
    static final long UNKNOWN = -1;

    private final int brokerId;
    private final CopySpeed speed = new CopySpeed();
    private final EarlierLogEnds earlierEnds = new EarlierLogEnds();
    /** Invariant: it never falls, so a late fetch of an earlier process changes nothing. */
    private long brokerEpoch = IsrMember.ANY_EPOCH;
    private long logStartOffset = UNKNOWN;
    /** Invariant: it is not above the leader's. It may fall, since fetches on two connections can overtake each other. */
    private long logEndOffset = UNKNOWN;
    private long lastFetchMs;
    private long leaderEndAtLastFetch = UNKNOWN;
    private long lastCaughtUpMs;
    private long lastSeenMs;
    private long lastAdvanceMs;
    /** Invariant: it is a time of sending, never one of arrival, so that a pause of the leader gives no lease. */
    private long confirmedMs = Long.MIN_VALUE;

    /** The time between its last two fetches, if it copied all that the leader had at the first of them. */
    private long fullCopyMs = UNKNOWN;

    /**
     * @param sinceMs counts as its last fetch and as the time it was caught up until it fetches: a new leader gives
     *     its ISR that much time
     */
    ReplicaProgress(int brokerId, long sinceMs) {
        this.brokerId = brokerId;
        resetTimes(sinceMs);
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

    /** When it last asked for this partition, with a new position or in a response that had no room for it. */
    long lastSeenMs() {
        return lastSeenMs;
    }

    /** When its log last grew. */
    long lastAdvanceMs() {
        return lastAdvanceMs;
    }

    /** When the latest records were sent that it has reported. It has followed this leader since then. */
    long confirmedMs() {
        return confirmedMs;
    }

    CopySpeed speed() {
        return speed;
    }

    void markSeen(long nowMs) {
        lastSeenMs = nowMs;
    }

    /**
     * Records a fetch. A follower that fetches from the leader's log end offset is caught up now; one that fetches
     * from where that offset was at an earlier fetch was caught up then, however many fetches it took to get there.
     *
     * @return false if the fetch has an older broker epoch and is ignored
     */
    boolean fetched(long epoch, long fetchOffset, long followerLogStart, long leaderEndOffset, long nowMs) {
        if (epoch < brokerEpoch)
            return false;
        if (speed.isRoundTripEndedBy(fetchOffset))
            confirmedMs = nowMs - speed.outstandingMs(nowMs);
        boolean hasCopiedAll = fetchOffset >= leaderEndAtLastFetch && leaderEndAtLastFetch != UNKNOWN;
        fullCopyMs = hasCopiedAll ? nowMs - lastFetchMs : UNKNOWN;
        if (fetchOffset >= leaderEndOffset)
            lastCaughtUpMs = nowMs;
        else if (hasCopiedAll)
            lastCaughtUpMs = Math.max(lastCaughtUpMs, lastFetchMs);
        if (!hasCopiedAll && leaderEndAtLastFetch != UNKNOWN)
            earlierEnds.add(leaderEndAtLastFetch, lastFetchMs);
        lastCaughtUpMs = Math.max(lastCaughtUpMs, earlierEnds.removeReached(fetchOffset));
        if (fetchOffset > logEndOffset) {
            lastAdvanceMs = nowMs;
            speed.acknowledged(fetchOffset, nowMs);
        }
        brokerEpoch = epoch;
        logEndOffset = fetchOffset;
        logStartOffset = followerLogStart;
        leaderEndAtLastFetch = leaderEndOffset;
        lastFetchMs = nowMs;
        lastSeenMs = nowMs;
        return true;
    }

    /** Records a log start offset alone, unless it is from an earlier process. */
    void trimmed(long epoch, long followerLogStart) {
        if (epoch >= brokerEpoch)
            logStartOffset = Math.max(logStartOffset, followerLogStart);
    }

    /** Returns whether a consumer can fetch from this offset there. */
    boolean has(long fetchOffset) {
        return logEndOffset != UNKNOWN && logStartOffset <= fetchOffset && fetchOffset <= logEndOffset;
    }

    /** Returns whether it was caught up within the last {@code maxLagMs}. */
    boolean wasCaughtUp(long nowMs, long maxLagMs) {
        return nowMs - lastCaughtUpMs <= maxLagMs;
    }

    /** Returns whether it lacks only the records of one fetch, and its fetches take no longer than {@code maxMs}. */
    boolean isOneFetchBehind(long nowMs, long maxMs) {
        return fullCopyMs != UNKNOWN && fullCopyMs < maxMs && nowMs - lastFetchMs < maxMs;
    }

    /** Restarts its times: the leader itself was stalled, and cannot tell which followers were silent. */
    void resetTimes(long nowMs) {
        fullCopyMs = UNKNOWN;
        lastFetchMs = nowMs;
        lastSeenMs = nowMs;
        resetLag(nowMs);
    }

    /** Gives it the full lag time from now on. */
    void resetLag(long nowMs) {
        lastCaughtUpMs = nowMs;
        lastAdvanceMs = nowMs;
    }

    @Override
    public String toString() {
        return "replica " + brokerId + " (broker epoch " + brokerEpoch + ") at " + logEndOffset;
    }
}
