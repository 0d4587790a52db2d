package io.tidemark.replication.isr;

/**
 * How fast a follower copies while it has something to copy: the bytes of its recent fetch responses, by the time until
 * it reported their records. Under back-pressure all followers copy at the rate of the slowest, so only this tells them
 * apart. Owned by the shard.
 */
final class CopySpeed {
    /** A follower is slow if another one would copy the same response this many times as fast. */
    static final int SLOW_FACTOR = 4;

    /** A follower asks for more than this only if it copies that much within a few round trips. */
    static final int DISTANT_FETCH_BYTES = 4 << 20;

    /** The weight that earlier responses keep with each new one. */
    private static final float DECAY = 0.875f;

    /** A response that takes this long halves that weight, since a slow follower has few of them. */
    private static final long HALVING_MS = 500;

    private long sentOffset;
    private long sentMs;
    private int sentBytes;
    private float bytes;
    private float ms;
    private float responses;
    private long quickestMs = Long.MAX_VALUE;
    private int quickestBytes;
    private boolean isDistant;
    private boolean isResent;

    /**
     * @param offset where the records begin
     * @param responseBytes of all partitions in the responses in flight
     * @param requestedBytes the most that the follower would have taken of this partition
     */
    void sent(long offset, int responseBytes, int requestedBytes, long nowMs) {
        isResent = isMeasuring();
        sentOffset = offset;
        sentMs = nowMs;
        sentBytes = responseBytes;
        isDistant = requestedBytes > DISTANT_FETCH_BYTES;
    }

    boolean isMeasuring() {
        return sentBytes > 0;
    }

    /** Returns whether a fetch reports the measured response. That is uncertain if its records were sent twice. */
    boolean isRoundTripEndedBy(long fetchOffset) {
        return isMeasuring() && !isResent && fetchOffset > sentOffset;
    }

    /** Returns for how long the records of the measured response have not been reported; 0 if they have. */
    long outstandingMs(long nowMs) {
        return sentBytes == 0 ? 0 : nowMs - sentMs;
    }

    /** Called when the follower reports more records than before. */
    void acknowledged(long fetchOffset, long nowMs) {
        if (sentBytes == 0 || fetchOffset <= sentOffset)
            return;
        long tookMs = nowMs - sentMs;
        float decay = DECAY * HALVING_MS / (HALVING_MS + tookMs);
        bytes = bytes * decay + sentBytes;
        ms = ms * decay + Math.max(1, tookMs);
        responses = responses * decay + 1;
        if (tookMs < quickestMs && !isResent) {
            quickestMs = tookMs;
            quickestBytes = sentBytes;
        }
        sentBytes = 0;
    }

    boolean isKnown() {
        return bytes > 0;
    }

    /** Returns how long a response takes at this speed; infinite before the first one. */
    float expectedMs(int responseBytes) {
        return bytes == 0 ? Float.POSITIVE_INFINITY : responseBytes * ms / bytes;
    }

    /**
     * A follower that keeps up gets smaller responses than one that lags, and each costs a round trip, which would
     * hide its speed. So this is {@link #expectedMs} with only one round trip: what the size of the quickest response
     * does not explain of its time.
     */
    private float singleResponseMs(int responseBytes) {
        if (!isKnown() || quickestBytes == 0)
            return expectedMs(responseBytes);
        float roundTripMs = Math.clamp(quickestMs - expectedMs(quickestBytes), 0, ms / responses);
        return roundTripMs + responseBytes * (ms - responses * roundTripMs) / bytes;
    }

    /**
     * Returns whether this follower is much slower than another, for a reason other than its distance. The response in
     * flight counts too, since a slow follower of many partitions rarely completes one of each.
     */
    boolean isSlowBeside(CopySpeed other, long nowMs) {
        boolean isOverdue = sentBytes > FollowerLinks.SMALL_RESPONSE_BYTES
                && outstandingMs(nowMs) > SLOW_FACTOR * other.singleResponseMs(sentBytes);
        boolean wasSlow = isKnown()
                && ms / responses > SLOW_FACTOR * other.singleResponseMs(Math.round(bytes / responses));
        return !isDistant && (isOverdue || wasSlow);
    }
}
