package io.tidemark.common.plugin;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.system.OutOfMemory;
import io.tidemark.common.task.LogLimiter;
import io.tidemark.common.task.StopRequest;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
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

    private static final long CLOSE_MS = 3_000;
    private static final long LOG_INTERVAL_MS = 10_000;
    private static final int MAX_LOGGED_REASONS = 8;
    private static final Logger LOG = LoggerFactory.getLogger(PluginPool.class);

    private final String name;
    private final long timeoutMs;
    private final BoundedPool pool;
    private final CallLanes<PluginCall<?>> lanes = new CallLanes<>();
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
        new PluginCall<>(shard, null, work, then).start();
    }

    /**
     * Calls the plug-in as {@link #call} does, for a client. A plug-in that hangs for one client keeps only
     * {@link CallLanes#WIDTH} threads from the others.
     */
    public <T> void callFor(String client, Shard shard, Callable<T> work, Consumer<Optional<T>> then) {
        shard.requireOwner(this);
        PluginCall<T> call = new PluginCall<>(shard, client, work, then);
        if (lanes.enter(client, call))
            call.start();
    }

    /** Runs the start of a plug-in, and waits without a timeout, but not beyond a request to stop. */
    public <T> T setUp(String key, String className, StopRequest stop, Callable<T> step)
            throws PluginException {
        CompletableFuture<T> result = new CompletableFuture<>();
        pool.execute(() -> {
            try {
                result.complete(Plugins.setUp(key, className, step));
            } catch (PluginException e) {
                result.completeExceptionally(e);
            }
        });
        try {
            return stop.await(result);
        } catch (ExecutionException e) {
            throw (PluginException) Objects.requireNonNull(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new PluginException(key, className, "the start was interrupted", e);
        }
    }

    /** Closes the plug-in on a thread of the pool, and waits for that up to {@link #CLOSE_MS}. */
    public void close(AutoCloseable plugin) {
        try {
            pool.execute(() -> attempt(() -> {
                plugin.close();
                return plugin;
            }));
            if (!pool.close(CLOSE_MS))
                logFailure("it did not close within " + CLOSE_MS + " ms", null);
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

    /** One call. It is created and completed on its shard. */
    private final class PluginCall<T> {
        private final Shard shard;
        private final @Nullable String client;
        private final Shard.Timer timeout;
        /** Both are cleared on completion, so that a call behind hanging ones does not retain its request. */
        private volatile @Nullable Callable<T> work;
        private @Nullable Consumer<Optional<T>> then;

        PluginCall(Shard shard, @Nullable String client, Callable<T> work, Consumer<Optional<T>> then) {
            this.shard = shard;
            this.client = client;
            this.work = work;
            this.then = then;
            timeout = shard.schedule(timeoutMs, () -> {
                logFailure("no answer within " + timeoutMs + " ms", null);
                if (client != null)
                    lanes.withdraw(client, this);
                complete(Optional.empty());
            });
        }

        /** If the pool is full, this call fails, and the next one of its client takes its place. */
        void start() {
            for (PluginCall<?> call = this; call != null; call = call.next()) {
                try {
                    pool.execute(call::run);
                    return;
                } catch (RejectedExecutionException full) {
                    logFailure("too many calls are waiting", null);
                    call.post(Optional.empty());
                }
            }
        }

        private void run() {
            Callable<T> pending = work;
            if (pending != null)
                post(attempt(pending));
            PluginCall<?> next = next();
            if (next != null)
                next.start();
        }

        private @Nullable PluginCall<?> next() {
            return client == null ? null : lanes.leave(client);
        }

        private void post(Optional<T> result) {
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
