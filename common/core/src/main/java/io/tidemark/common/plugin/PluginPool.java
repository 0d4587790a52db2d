package io.tidemark.common.plugin;

import io.tidemark.common.port.BoundedPool;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.LogLimiter;
import io.tidemark.common.port.OutOfMemory;
import io.tidemark.common.port.Shard;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads on which event loops call one plug-in. A call that hangs keeps its thread, since an interrupt would close
 * the channels that the plug-in uses; its caller continues after the timeout. Safe on any thread.
 */
public final class PluginPool {
    /** The bound on calls that wait for a thread. */
    static final int MAX_WAITING = 16_384;

    private static final long LOG_INTERVAL_MS = 10_000;
    private static final int MAX_LOGGED_REASONS = 8;
    private static final Logger LOG = LoggerFactory.getLogger(PluginPool.class);

    private final String name;
    private final long timeoutMs;
    private final BoundedPool pool;
    private final LogLimiter<String> failures;

    /** @param name the kind of plug-in, for the log and the names of the threads */
    public PluginPool(String name, int threads, long timeoutMs, Clock clock, FaultHandler faults) {
        this.name = name;
        this.timeoutMs = timeoutMs;
        pool = new BoundedPool("plugin-" + name, threads, MAX_WAITING, faults);
        failures = new LogLimiter<>(clock, LOG_INTERVAL_MS, MAX_LOGGED_REASONS);
    }

    /**
     * Calls the plug-in from a shard.
     *
     * @param then runs once, as a later task of the shard. It gets nothing if the call throws or times out, or if too
     *            many calls wait; the reason is logged
     */
    public <T> void call(Shard shard, Callable<T> work, Consumer<Optional<T>> then) {
        shard.requireOwner(this);
        PluginCall<T> call = new PluginCall<>(shard, work, then);
        try {
            pool.execute(call::run);
        } catch (RejectedExecutionException full) {
            logFailure("too many calls are waiting", null);
            call.post(Optional.empty());
        }
    }

    /** Closes the plug-in on a thread of the pool, and waits for that no longer than for a call. */
    public void close(AutoCloseable plugin) {
        try {
            pool.execute(() -> attempt(() -> {
                plugin.close();
                return plugin;
            }));
            if (!pool.close(timeoutMs))
                logFailure("it did not close within " + timeoutMs + " ms", null);
        } catch (RejectedExecutionException full) {
            logFailure("too many calls are waiting to close it", null);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private <T> Optional<T> attempt(Callable<T> work) {
        try {
            return Optional.of(work.call());
        } catch (Throwable thrown) {
            OutOfMemory.escalate(thrown);
            logFailure("it threw " + thrown.getClass().getName(), thrown);
            return Optional.empty();
        }
    }

    private void logFailure(String reason, @Nullable Throwable cause) {
        failures.admit(reason).ifPresent(repeats -> LOG
                .warn("Failed to call the {} plug-in: {} ({} more since the last report)", name, reason,
                        repeats, cause));
    }

    /** One call. Only {@link #run} is on a thread of the pool. */
    private final class PluginCall<T> {
        private final Shard shard;
        private final Shard.Timer timeout;
        /** Both are cleared on completion, so that a call behind hanging ones does not retain its request. */
        private volatile @Nullable Callable<T> work;
        private @Nullable Consumer<Optional<T>> then;

        PluginCall(Shard shard, Callable<T> work, Consumer<Optional<T>> then) {
            this.shard = shard;
            this.work = work;
            this.then = then;
            timeout = shard.schedule(timeoutMs, () -> {
                logFailure("no answer within " + timeoutMs + " ms", null);
                complete(Optional.empty());
            });
        }

        void run() {
            Callable<T> pending = work;
            if (pending != null)
                post(attempt(pending));
        }

        void post(Optional<T> result) {
            try {
                shard.execute(() -> complete(result));
            } catch (RejectedExecutionException closedOrFull) {
                // The timer completes the call, unless the node is stopping.
            }
        }

        private void complete(Optional<T> result) {
            Consumer<Optional<T>> waiting = then;
            work = null;
            then = null;
            timeout.cancel();
            if (waiting != null)
                waiting.accept(result);
        }
    }
}
