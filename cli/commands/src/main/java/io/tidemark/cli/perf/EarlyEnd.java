package io.tidemark.cli.perf;

import io.tidemark.cli.StopSignal;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Ends a measurement before its planned end: on Ctrl-C, or at the first record that fails. Safe on any thread. */
public final class EarlyEnd extends StopSignal {
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();

    /** Requests the end because of a failure; only the first failure is kept. */
    public void fail(Exception cause) {
        failure.compareAndSet(null, cause);
        request();
    }

    public @Nullable Exception failure() {
        return failure.get();
    }
}
