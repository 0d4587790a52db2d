package io.tidemark.broker.peer;

/** Measures for how long a loop of requests has had no success, for its {@link RetryPolicy}. Confined to one thread. */
public final class FailureStreak {
    private long sinceMs = Long.MAX_VALUE;

    /** Records a failure, and returns the time since the first one after the last success. */
    public long failed(long nowMs) {
        sinceMs = Math.min(sinceMs, nowMs);
        return nowMs - sinceMs;
    }

    public void succeeded() {
        sinceMs = Long.MAX_VALUE;
    }
}
