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
    void await(CompletableFuture<Void> work);

    /** Blocks for about this time. */
    void pause(long nanos);

    /** Returns threads of the operating system. */
    static DiskThreads of(FaultHandler faults) {
        return new DiskThreads() {
            @Override
            public Executor pool(String name, int threads, int maxWaiting) {
                return new BoundedPool(name, threads, maxWaiting, faults);
            }

            @Override
            public void await(CompletableFuture<Void> work) {
                work.join();
            }

            @Override
            public void pause(long nanos) {
                LockSupport.parkNanos(nanos);
            }
        };
    }
}
