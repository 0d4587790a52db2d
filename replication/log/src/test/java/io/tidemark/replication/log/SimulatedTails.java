package io.tidemark.replication.log;

import io.tidemark.common.disk.DiskThreads;
import io.tidemark.common.disk.PacedDisk;
import io.tidemark.common.disk.WriteLimits;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.journal.TailDisk;
import io.tidemark.replication.journal.TailLimits;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Puts the product's tails and journal on a simulated disk. */
public final class SimulatedTails {
    /** So small that a few records fill a section, saturate the disk, and leave the memory. */
    public static final TailLimits TINY = new TailLimits(1 << 20, false, 12 << 10, 4 << 10, 32 << 10, 4,
            2_000, 0,
            2);
    /** The product's thresholds, with a tail and a journal that take little of the simulation's heap. */
    public static final TailLimits USUAL = new TailLimits(8 << 20, false, 512 << 10, 48 << 10, 128 << 10, 4,
            60_000, 500_000, 8);

    private SimulatedTails() {}

    /** Returns threads whose tasks take up to so many milliseconds, and block by suspending their task. */
    public static DiskThreads threads(SimulatedProcess process, SimulatedScheduler scheduler,
            long maxDelayMs) {
        return threads(process, scheduler,
                (name, threads, maxWaiting) -> process.pool(process + " " + name, threads, maxWaiting,
                        maxDelayMs));
    }

    /** As {@link DiskThreads#pool}. */
    public interface Pools {
        Executor create(String name, int threads, int maxWaiting);
    }

    public static DiskThreads threads(SimulatedProcess process, SimulatedScheduler scheduler, Pools pools) {
        return new DiskThreads() {
            private @Nullable SimulatedShard timers;

            @Override
            public Executor pool(String name, int threads, int maxWaiting) {
                return pools.create(name, threads, maxWaiting);
            }

            @Override
            public void await(CompletableFuture<Void> work) {
                scheduler.await(work);
            }

            @Override
            public void pause(long nanos) {
                CompletableFuture<Void> end = new CompletableFuture<>();
                if (timers == null)
                    timers = process.shard("pauses");
                timers.scheduleNanos(nanos, () -> end.complete(null));
                await(end);
            }
        };
    }

    public static PacedDisk paced(Disk disk, List<Path> directories, Clock clock, DiskThreads threads) {
        return new PacedDisk(disk, directories, new WriteLimits(WriteLimits.MIN_DIRTY_BYTES, false, 1), clock,
                threads);
    }

    /** Returns the disk of one process. No earlier process may have drawn the same random numbers. */
    public static TailDisk on(Disk disk, List<Path> directories, List<? extends Shard> shards,
            TailLimits limits,
            Clock clock, Randomness random, DiskThreads threads) {
        return new TailDisk(paced(disk, directories, clock, threads), directories, shards,
                new TailDisk.Setup(limits, clock, random, shards.getFirst(), threads));
    }
}
