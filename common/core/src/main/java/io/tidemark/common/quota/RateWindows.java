package io.tidemark.common.quota;

import java.util.concurrent.TimeUnit;

/**
 * The windows that rates are taken over.
 *
 * @param count how many, with the current one
 * @param lengthMs the length of one
 */
public record RateWindows(int count, long lengthMs) {
    public RateWindows {
        if (count < 1 || lengthMs < 1)
            throw new IllegalArgumentException(count + " windows of " + lengthMs + " ms");
    }

    /** Creates windows from the settings of a node. */
    public static RateWindows ofSeconds(int count, int seconds) {
        return new RateWindows(count, TimeUnit.SECONDS.toMillis(seconds));
    }

    /** Returns how long a recorded amount counts. */
    public long totalMs() {
        return count * lengthMs;
    }
}
