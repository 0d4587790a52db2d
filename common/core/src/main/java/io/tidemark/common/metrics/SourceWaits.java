package io.tidemark.common.metrics;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Bounds how long the sources of one page wait for other threads. Many sources ask the same shard, so after the first
 * timeout the others wait only briefly. Owned by the thread that collects the page.
 */
public final class SourceWaits {
    static final int TIMEOUT_MS = 5_000;
    static final int AFTER_TIMEOUT_MS = 100;

    private static final ScopedValue<SourceWaits> OF_PAGE = ScopedValue.newInstance();

    private int timeoutMs = TIMEOUT_MS;

    private SourceWaits() {}

    /** Runs the collection of one page. */
    public static void ofOnePage(Runnable collection) {
        ScopedValue.where(OF_PAGE, new SourceWaits()).run(collection);
    }

    /**
     * Waits for values from another thread.
     *
     * @param owner has the values; for the message
     * @throws ValuesUnavailableException if they do not arrive in time
     */
    public static <T> T await(Future<T> values, Object owner) throws InterruptedException {
        SourceWaits waits = OF_PAGE.orElse(new SourceWaits());
        int timeoutMs = waits.timeoutMs;
        try {
            return values.get(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            waits.timeoutMs = AFTER_TIMEOUT_MS;
            throw new ValuesUnavailableException(owner + " did not respond in " + timeoutMs + " ms", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("Reading the state of " + owner + " failed", e.getCause());
        }
    }
}
