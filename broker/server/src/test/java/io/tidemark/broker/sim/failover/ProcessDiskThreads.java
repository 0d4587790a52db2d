package io.tidemark.broker.sim.failover;

import io.tidemark.common.disk.DiskThreads;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** The threads of a simulated process's log directories. A wait for them blocks the calling task. */
record ProcessDiskThreads(SimulatedProcess process, SimulatedScheduler scheduler) implements DiskThreads {
    @Override
    public Executor pool(String name, int threads, int maxWaiting) {
        return process.pool(process + " " + name, threads, maxWaiting, 0);
    }

    @Override
    public void await(CompletableFuture<Void> write) {
        scheduler.await(write);
    }

    @Override
    public boolean await(CompletableFuture<Void> write, long timeoutMs) {
        return scheduler.await(write, timeoutMs);
    }
}
