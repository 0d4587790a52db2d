package io.tidemark.broker.share.partition;

import io.tidemark.common.port.Randomness;
import io.tidemark.common.task.Backoff;

/**
 * The pause before a released record is delivered again (KIP-1395).
 *
 * @param delayMs the pause after the first delivery
 * @param maxDelayMs no pause is longer
 */
record ReleaseBackoff(Mode mode, int delayMs, int maxDelayMs) {
    /** A pause may differ from the computed one by a fifth of it, so that many records do not come back at once. */
    private static final int JITTER_PART = 5;

    enum Mode {
        OFF, FIXED, EXPONENTIAL
    }

    /** Returns the pause after a number of deliveries. */
    long afterMs(int deliveryCount, Randomness randomness) {
        if (mode == Mode.OFF)
            return 0;
        int delay = Backoff.doubledMs(delayMs, maxDelayMs, mode == Mode.FIXED ? 0 : deliveryCount - 1L);
        int jitter = delay / JITTER_PART;
        return Math.min(maxDelayMs, (long) delay - jitter + randomness.nextInt(2 * jitter + 1));
    }
}
