package io.tidemark.broker.sim;

import io.tidemark.common.disk.DiskThreads;
import io.tidemark.common.disk.PacedDisk;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.SimulatedTails;
import io.tidemark.replication.partition.SimulatedReplicas;
import io.tidemark.sim.RatedDisk;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.nio.file.Path;
import java.util.List;

/** A broker's log directory on a disk with a rate, under the product's {@link PacedDisk} with its least limit. */
public final class RatedLogDirectory {
    private final Path path;
    private final Clock clock;
    private final RatedDisk device;
    private final DiskThreads threads;

    RatedLogDirectory(SimulatedDisk disk, Path path, long bytesPerSecond, SimulatedProcess process,
            SimulatedScheduler scheduler) {
        this.path = path;
        clock = scheduler.clock();
        device = new RatedDisk(disk, bytesPerSecond, process, clock);
        threads = SimulatedTails.threads(process, scheduler,
                (name, count, maxWaiting) -> name.endsWith("write-back") ? device.threads()
                        : process.pool(name, count, maxWaiting, 0));
    }

    LogStore openLogs(int brokerId, List<SimulatedShard> shards, SeededRandomness random, FaultHandler faults,
            int openSegments) {
        Disk tails = SimulatedTails.on(device, List.of(path), shards, SimulatedTails.USUAL, clock, random,
                threads);
        return SimulatedReplicas.store(brokerId, tails, clock, random, faults, openSegments,
                LogConfig.DEFAULT,
                List.of(path));
    }

    /** Returns the dirty bytes as the disk counts them, so that no check depends on the product's own count. */
    public long dirtyBytes() {
        return device.dirtyBytes();
    }
}
