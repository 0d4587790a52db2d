package io.tidemark.broker.replica;

/**
 * Detects that this process has not run for a while, by a gap between the calls of a timer. A pause shows before that
 * timer fires again, since shards may read their sockets first. One thread reports; any thread may ask.
 */
final class PauseDetector {
    /** The shortest gap that counts, in milliseconds. */
    static final long MIN_PAUSE_MS = 1_000;

    private static final long NEVER = Long.MIN_VALUE;

    private volatile long ranMs = NEVER;
    private volatile long resumedMs = NEVER;

    /** Must be called several times within {@link #MIN_PAUSE_MS}. */
    void reportRunning(long nowMs) {
        if (isOverdue(nowMs))
            resumedMs = nowMs;
        ranMs = nowMs;
    }

    /** Returns whether a pause has ended within the last {@code withinMs}. */
    boolean wasPaused(long withinMs, long nowMs) {
        return isOverdue(nowMs) || resumedMs >= nowMs - withinMs;
    }

    private boolean isOverdue(long nowMs) {
        long lastMs = ranMs;
        return lastMs != NEVER && nowMs - lastMs >= MIN_PAUSE_MS;
    }
}
