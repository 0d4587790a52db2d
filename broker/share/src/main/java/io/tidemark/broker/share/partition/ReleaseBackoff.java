package io.tidemark.broker.share.partition;

import io.tidemark.broker.share.StateBatch;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.task.Backoff;

/**
 * The pause before a released record is delivered again (KIP-1395).
 *
 * @param delayMs the pause after the first delivery
 * @param maxDelayMs no pause of the group is longer
 * @param maxChosenMs no pause that a consumer chooses is longer
 */
record ReleaseBackoff(Mode mode, int delayMs, int maxDelayMs, int maxChosenMs) {
    /** A pause may differ from the computed one by a fifth of it, so that many records do not come back at once. */
    private static final int JITTER_PART = 5;

    enum Mode {
        OFF, FIXED, EXPONENTIAL
    }

    /** Returns the pause after a number of deliveries. */
    long afterMs(int deliveryCount, Randomness randomness) {
        if (mode == Mode.OFF)
            return 0;
        int delay = meanMs(deliveryCount);
        int jitter = delay / JITTER_PART;
        return Math.min(maxDelayMs, (long) delay - jitter + randomness.nextInt(2 * jitter + 1));
    }

    /**
     * Returns the rest of a stored pause. Its end is from the clock of another broker, which may be far ahead, so the rest
     * is at most a whole pause, or the longest that a consumer may choose.
     */
    long remainingMs(StateBatch stored, long wallMs) {
        if (stored.retryAtMs() < 0)
            return Math.clamp(-stored.retryAtMs() - wallMs, 0, maxChosenMs);
        if (mode == Mode.OFF || stored.retryAtMs() <= wallMs)
            return 0;
        long delay = meanMs(stored.deliveryCount());
        return Math.min(stored.retryAtMs() - wallMs, Math.min(maxDelayMs, delay + delay / JITTER_PART));
    }

    private int meanMs(int deliveryCount) {
        return Backoff.doubledMs(delayMs, maxDelayMs,
                mode == Mode.FIXED ? 0 : Math.max(0, deliveryCount - 1L));
    }
}
