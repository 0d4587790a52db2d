package io.tidemark.broker.produce;

/** Threads that take work off a shard, as far as they have room for it. Safe on any thread. */
public interface SpareThreads {
    /** Leaves all work to the shards. */
    SpareThreads NONE = _ -> false;

    /** Runs a task on another thread; returns false if the caller must do the work itself. Does not block. */
    boolean tryRun(Runnable task);

    /** Completes the accepted tasks, and accepts no more. May block. */
    default void close() throws InterruptedException {}
}
