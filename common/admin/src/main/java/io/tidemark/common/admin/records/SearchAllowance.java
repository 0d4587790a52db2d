package io.tidemark.common.admin.records;

import io.tidemark.common.port.Clock;
import java.time.Duration;

/**
 * Bounds the time of a series of searches. Searching uses up the allowance, and the time between two searches restores
 * it, up to the limit. So no search takes longer than the limit, and all together at most the limit more than the rest
 * of the work. An allowance that was used up is not restored: the topic is too large for it.
 */
final class SearchAllowance {
    private final Clock clock;
    private final long limitMs;
    private long leftMs;
    private long sinceMs;
    private boolean isUsedUp;

    SearchAllowance(Clock clock, Duration limit) {
        this.clock = clock;
        limitMs = limit.toMillis();
        leftMs = limitMs;
        sinceMs = clock.monotonicMs();
    }

    void begin() {
        leftMs = Math.min(limitMs, leftMs + lap());
    }

    /** Charges the time since the last call, or since {@link #begin}; returns whether some is left. */
    boolean charge() {
        leftMs -= lap();
        isUsedUp |= leftMs <= 0;
        return !isUsedUp;
    }

    private long lap() {
        long beforeMs = sinceMs;
        sinceMs = clock.monotonicMs();
        return sinceMs - beforeMs;
    }
}
