package io.tidemark.broker.sim;

import io.tidemark.common.disk.PacedDisk;
import io.tidemark.common.disk.WriteLimits;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.sim.RatedDisk;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedShard;
import java.nio.file.Path;
import java.util.List;

/** A broker's log directory on a disk with a rate, under the product's {@link PacedDisk} with its least limit. */
public final class RatedLogDirectory {
    private static final int MAX_WAIT_MS = 250;

    private final Path path;
    private final Clock clock;
    private final RatedDisk device;
    private final PacedDisk paced;

    RatedLogDirectory(SimulatedDisk disk, Path path, long bytesPerSecond, SimulatedProcess process,
            List<SimulatedShard> shards, Clock clock) {
        this.path = path;
        this.clock = clock;
        device = new RatedDisk(disk, bytesPerSecond, process, clock);
        WriteLimits limits = new WriteLimits(WriteLimits.MIN_DIRTY_BYTES, false, MAX_WAIT_MS, 0, 1, false);
        paced = new PacedDisk(device, List.of(path), shards, limits, clock,
                (name, threads, maxWaiting) -> name.endsWith("write-back") ? device.threads()
                        : process.pool(name, threads, maxWaiting, 0));
    }

    LogStore openLogs(int brokerId, SeededRandomness random, FaultHandler faults, int openSegments) {
        LogEnvironment owner = new LogEnvironment(paced, clock, random, faults, openSegments);
        try {
            LogStore store = LogStore.open(
                    new LogStore.Setup(paced, clock, random, faults, _ -> owner, _ -> LogConfig.DEFAULT, 1),
                    List.of(path), brokerId, "cluster");
            store.directories().getFirst().paceBy(paced.writesTo(path));
            return store;
        } catch (LogDirectoryRefusedException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns the dirty bytes as the disk counts them, so that no check depends on the product's own count. */
    public long dirtyBytes() {
        return device.dirtyBytes();
    }
}
