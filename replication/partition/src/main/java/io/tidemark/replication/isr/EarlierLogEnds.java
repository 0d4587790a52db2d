package io.tidemark.replication.isr;

import java.util.ArrayDeque;

/**
 * Earlier log end offsets of the leader that a follower has not reached yet, with their times. They tell how far it
 * lags, however many fetches it is behind. Owned by the shard.
 */
final class EarlierLogEnds {
    /** The precision of a short lag. */
    private static final long MIN_INTERVAL_MS = 100;

    /** Intervals grow to this part of the lag, so a lag of a day takes about 200 entries. */
    private static final int INTERVALS_PER_LAG = 16;

    private record EndAtTime(long offset, long atMs) {}

    private final ArrayDeque<EndAtTime> ends = new ArrayDeque<>(0);

    void add(long leaderEndOffset, long nowMs) {
        if (ends.isEmpty() || nowMs - ends.getLast().atMs >= Math.max(MIN_INTERVAL_MS,
                (nowMs - ends.getFirst().atMs) / INTERVALS_PER_LAG))
            ends.add(new EndAtTime(leaderEndOffset, nowMs));
    }

    /** Removes those that the follower has reached, and returns the time of the last, or {@link Long#MIN_VALUE}. */
    long removeReached(long fetchOffset) {
        long atMs = Long.MIN_VALUE;
        while (!ends.isEmpty() && ends.getFirst().offset <= fetchOffset)
            atMs = ends.removeFirst().atMs;
        return atMs;
    }
}
