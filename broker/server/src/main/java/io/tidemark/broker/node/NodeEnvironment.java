package io.tidemark.broker.node;

import io.tidemark.broker.api.cluster.LogLevels;
import io.tidemark.broker.clock.ClusterClock;
import io.tidemark.broker.latency.DiskLatency;
import io.tidemark.common.disk.BallastDisk;
import io.tidemark.common.peer.Allowance;
import io.tidemark.common.peer.PeerNetwork;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.task.StopRequest;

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
        Randomness randomness, FaultHandler faults, LogLevels logLevels, String version, StopRequest stop,
        PeerNetwork peers, Allowance allowance) {
    public NodeEnvironment(Disk disk, Clock clock, Randomness randomness, FaultHandler faults,
            LogLevels logLevels, String version, StopRequest stop) {
        this(disk, new DiskLatency(clock), clock, randomness, faults, logLevels, version, stop,
                new PeerNetwork(clock));
    }

    private NodeEnvironment(Disk disk, DiskLatency latency, Clock clock, Randomness randomness,
            FaultHandler faults, LogLevels logLevels, String version, StopRequest stop, PeerNetwork peers) {
        this(new BallastDisk(latency.metered(disk)), latency,
                new ClusterClock(clock, peers.roundTrips()::congestionMs), randomness, faults, logLevels,
                version, stop, peers, new Allowance(clock, peers.roundTrips()::congestionMs));
    }
}
