package io.tidemark.common.port;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * An event loop that owns state: a task submitted to a shard runs on its thread, after all tasks that the same thread
 * submitted before. No other thread accesses the state that a shard owns, so it needs no lock; a task must never block.
 * A task must not throw either: an exception that escapes from one is a broken invariant and goes to the
 * {@link FaultHandler}. Each method may be called from any thread.
 */
public interface Shard extends Executor {
    /**
     * Runs {@code task} on the shard's thread, later than now even when called from it.
     *
     * @throws RejectedExecutionException when the shard is closed, or its queue is full
     */
    @Override
    void execute(Runnable task);

    /**
     * Runs {@code task} at once when called on the shard's thread, and otherwise as {@link #execute}.
     *
     * @param rejected runs on the calling thread instead when the shard is closed, or its queue is full
     */
    default void dispatch(Runnable task, Runnable rejected) {
        if (inShard()) {
            task.run();
            return;
        }
        try {
            execute(task);
        } catch (RejectedExecutionException full) {
            rejected.run();
        }
    }

    /**
     * Runs {@code task} on the shard's thread once, no sooner than {@code delayMs} milliseconds from now; a
     * negative delay counts as none. Otherwise as {@link #execute}.
     */
    Timer schedule(long delayMs, Runnable task);

    /** Whether the calling thread is the shard's own. */
    boolean inShard();

    /**
     * Checks that the calling thread owns the shard's state; each entry point of a stateful object calls this first.
     *
     * @param owned the object that is accessed, for the message
     * @throws WrongThreadException when the calling thread is not the shard's own
     */
    default void requireOwner(Object owned) {
        if (!inShard())
            throw new WrongThreadException(owned + " of " + this + " touched by " + Thread.currentThread());
    }

    /** The rejection by a shard that has stopped. Nobody waits for the task any more. */
    final class ShardClosedException extends RejectedExecutionException {
        private static final long serialVersionUID = 1;

        public ShardClosedException(Shard shard, Throwable cause) {
            super(shard + " is closed", cause);
        }
    }

    /** A scheduled task that can be cancelled. */
    interface Timer {
        /** Prevents the task from running if it has not started; otherwise does nothing. */
        void cancel();
    }
}
