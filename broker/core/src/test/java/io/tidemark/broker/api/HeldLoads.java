package io.tidemark.broker.api;

import io.tidemark.common.port.Shard;
import io.tidemark.replication.cold.ColdReads;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.pages.ReadThreads;
import io.tidemark.sim.SimulatedDisk;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

/** Makes reads of a {@link TestBroker} wait for loads until the test releases these. Owned by its shard. */
final class HeldLoads {
    /** Only asked whether names are cached, since a test cannot evict those of real files. */
    private final SimulatedDisk names = new SimulatedDisk(1);
    private final Queue<Runnable> held = new ArrayDeque<>();
    private final Executor io;
    private boolean isReleased;

    HeldLoads(LogEnvironment environment, Shard shard, Executor io) {
        this.io = io;
        names.pageCache().hide();
        environment.with(
                ColdReads.of(shard, names, environment.clock(), 0,
                        _ -> new ReadThreads(this::add, this::add)));
    }

    private void add(Runnable load) {
        if (isReleased)
            io.execute(load);
        else
            held.add(load);
    }

    /** Runs all loads from now on, provided that one is waiting; returns whether one was. */
    boolean release() {
        isReleased |= !held.isEmpty();
        while (!held.isEmpty()) io.execute(held.remove());
        return isReleased;
    }
}
