package io.tidemark.common.sasl;

import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.system.OutOfMemory;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import javax.security.sasl.SaslException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads for one kind of login that may block on a plug-in or a KDC, so that it delays no other kind. They end
 * when they are idle; a step that hangs keeps its thread. Safe on any thread.
 */
public final class LoginThreads {
    static final int THREADS = 16;
    static final int MAX_WAITING = 1_024;

    /** How long a step may wait and run. */
    private static final int TIMEOUT_MS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(LoginThreads.class);

    private final BoundedPool pool;

    public LoginThreads(String name) {
        // No task throws: its future takes the failure.
        pool = new BoundedPool("login-" + name.toLowerCase(Locale.ROOT), THREADS, MAX_WAITING,
                IllegalStateException::new);
    }

    /** Runs a step. The result fails if the step throws or times out, or if too many wait. */
    public <T> CompletableFuture<T> submit(Callable<T> step) {
        CompletableFuture<T> result = new CompletableFuture<>();
        try {
            pool.execute(() -> run(step, result));
        } catch (RejectedExecutionException full) {
            result.completeExceptionally(full);
        }
        return result.orTimeout(TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    private static <T> void run(Callable<T> step, CompletableFuture<T> result) {
        try {
            if (!result.isDone())
                result.complete(step.call());
        } catch (Throwable thrown) {
            OutOfMemory.escalate(thrown);
            result.completeExceptionally(thrown);
        }
    }

    /** Passes a result of {@link #submit}, or why there is none, to an event loop, unless that has stopped. */
    public static <T> void deliver(CompletableFuture<T> result, Executor loop, Consumer<T> onValue,
            Consumer<Objection> onFailure) {
        var _ = result.whenComplete((value, failure) -> loop.execute(() -> {
            if (failure == null)
                onValue.accept(value);
            else
                onFailure.accept(objection(failure));
        }));
    }

    /** Closes a plug-in, and waits for that no longer than for a step. */
    static void close(Runnable closing) {
        try {
            new LoginThreads("close").submit(() -> {
                closing.run();
                return true;
            }).join();
        } catch (CompletionException e) {
            LOG.warn("Failed to close a plug-in for logins: {}", objection(e).sentence());
        }
    }

    /** Describes the failure of a result of {@link #submit}. */
    public static Objection objection(Throwable failure) {
        return switch (failure) {
            case CompletionException wrapper when wrapper.getCause() != null -> objection(wrapper.getCause());
            case RejectedExecutionException _ ->
                new Objection("overload", "too many concurrent authentications");
            case TimeoutException _ -> new Objection("timeout",
                    "a plug-in or Kerberos did not answer within " + TIMEOUT_MS + " ms");
            case SaslException _ -> new Objection("failed login", String.valueOf(failure.getMessage()));
            default -> new Objection("failed plug-in", "a plug-in threw " + failure);
        };
    }
}
