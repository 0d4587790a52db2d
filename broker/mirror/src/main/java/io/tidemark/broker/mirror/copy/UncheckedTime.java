package io.tidemark.broker.mirror.copy;

/**
 * Limits the time between two fetches by name, which do not notice a recreated topic: a new one may have grown to the
 * copy's end meanwhile. The limit follows a slow link or a throttle, since otherwise no response would ever be used.
 * Owned by the shard.
 */
final class UncheckedTime {
    private static final long MIN_LIMIT_MS = 1_000;

    private long limitMs = MIN_LIMIT_MS;
    private long lastMs;

    /** Returns whether a response may be used that arrives so long after the previous fetch was sent. */
    boolean admit(long elapsedMs) {
        lastMs = elapsedMs;
        if (elapsedMs <= limitMs)
            return true;
        adapt();
        return false;
    }

    /** Sets the limit by the last response; called if that had new records, as those take longest. */
    void adapt() {
        limitMs = Math.max(MIN_LIMIT_MS, 2 * lastMs);
    }
}
