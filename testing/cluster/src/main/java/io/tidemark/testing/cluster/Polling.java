package io.tidemark.testing.cluster;

import java.util.concurrent.TimeUnit;

/**
 * The pauses between the checks of one condition. A cheap check is repeated every few milliseconds. An expensive one,
 * such as a TLS handshake or a command, is repeated less often as the wait gets longer, so that it leaves the CPU to
 * the processes that it waits for.
 */
public final class Polling {
    private static final long SHORTEST_PAUSE_MS = 5;

    /** Checks take about a tenth of the time, unless such a pause would make the wait more than a tenth longer. */
    private static final int SHARE = 10;

    private final long beganNanos = System.nanoTime();
    private long checkBeganNanos = beganNanos;

    /** Sleeps after a check that began when this object was created, or when the last pause ended. */
    public void pause() throws InterruptedException {
        long now = System.nanoTime();
        long pauseNanos = Math.min((now - checkBeganNanos) * SHARE, (now - beganNanos) / SHARE);
        Pause.ms(Math.max(SHORTEST_PAUSE_MS, TimeUnit.NANOSECONDS.toMillis(pauseNanos)));
        checkBeganNanos = System.nanoTime();
    }
}
