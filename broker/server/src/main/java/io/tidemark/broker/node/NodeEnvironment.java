package io.tidemark.broker.node;

import io.tidemark.broker.api.cluster.LogLevels;
import io.tidemark.broker.clock.ClusterClock;
import io.tidemark.broker.latency.DiskLatency;
import io.tidemark.common.port.BallastDisk;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.StopRequest;
import io.tidemark.common.port.delay.Allowance;
import io.tidemark.common.port.delay.RoundTripTimes;

/**
 * The machine and the process that a node runs in.
 *
 * @param diskLatency measures the operations of the disk
 * @param faults is called when an invariant is broken
 * @param logLevels the levels of the process's loggers
 * @param version the version of the program
 * @param stop the request to stop the node, which also cancels a start
 */
public record NodeEnvironment(BallastDisk disk, DiskLatency diskLatency, ClusterClock clock,
        Randomness randomness,
        FaultHandler faults,
        LogLevels logLevels, String version, StopRequest stop, Allowance allowance) {
    public NodeEnvironment(Disk disk, Clock clock, Randomness randomness, FaultHandler faults,
            LogLevels logLevels, String version, StopRequest stop) {
        this(disk, new DiskLatency(clock), clock, randomness, faults, logLevels, version, stop);
    }

    private NodeEnvironment(Disk disk, DiskLatency latency, Clock clock, Randomness randomness,
            FaultHandler faults,
            LogLevels logLevels, String version, StopRequest stop) {
        this(new BallastDisk(latency.metered(disk)), latency,
                new ClusterClock(clock, RoundTripTimes.OF_NODES::congestionMs), randomness, faults,
                logLevels, version, stop, new Allowance(clock, RoundTripTimes.OF_NODES::congestionMs));
    }
}
