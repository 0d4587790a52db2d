package io.tidemark.broker.node;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Randomness;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import java.nio.file.Path;
import java.util.List;

/** Opens log directories for tests that need no logs. */
final class EmptyLogStores {
    private EmptyLogStores() {}

    static LogStore open(Disk disk, Clock clock, Path... directories) throws LogDirectoryRefusedException {
        Randomness random = new SeededRandomness(1);
        FaultHandler faults = new FailingFaultHandler();
        LogEnvironment owner = new LogEnvironment(disk, clock, random, faults, 1);
        return LogStore.open(
                new LogStore.Setup(disk, clock, random, faults, _ -> owner, _ -> LogConfig.DEFAULT, 1),
                List.of(directories), 1, "cluster");
    }
}
