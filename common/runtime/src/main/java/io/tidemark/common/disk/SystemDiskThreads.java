package io.tidemark.common.disk;

import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.system.BoundedPool;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;

/** Threads of the operating system. */
record SystemDiskThreads(FaultHandler faults) implements DiskThreads {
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
}
