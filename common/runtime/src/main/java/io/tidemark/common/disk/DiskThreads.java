package io.tidemark.common.disk;

import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.system.BoundedPool;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;

/** Creates the threads of a log directory and lets them wait, so that a simulation can replace both. */
public interface DiskThreads {
    /** Returns a pool that refuses a task while {@code maxWaiting} others wait for one of its threads. */
    Executor pool(String name, int threads, int maxWaiting);

    /** Blocks until the work of another thread has ended, however long it takes. */
    default void await(CompletableFuture<Void> work) {
        work.join();
    }

    /** Blocks for about this time. */
    default void pause(long nanos) {
        LockSupport.parkNanos(nanos);
    }

    /** Returns threads of the operating system. */
    static DiskThreads of(FaultHandler faults) {
        return (name, threads, maxWaiting) -> new BoundedPool(name, threads, maxWaiting, faults);
    }
}
