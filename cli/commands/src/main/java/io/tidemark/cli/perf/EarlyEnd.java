package io.tidemark.cli.perf;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Ends a measurement before its planned end: on Ctrl-C, or at the first record that fails. Safe on any thread. */
final class EarlyEnd {
    private final CountDownLatch requested = new CountDownLatch(1);
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();

    void request() {
        requested.countDown();
    }

    /** Requests the end because of a failure; only the first failure is kept. */
    void fail(Exception cause) {
        failure.compareAndSet(null, cause);
        request();
    }

    boolean isRequested() {
        return requested.getCount() == 0;
    }

    /** Waits for a time, or until the end is requested; returns whether it is. */
    boolean await(long nanos) {
        try {
            return requested.await(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    @Nullable
    Exception failure() {
        return failure.get();
    }
}
