package io.tidemark.common.peer;

import io.tidemark.common.port.Clock;
import java.net.InetSocketAddress;

/**
 * What a node has learned of the network to the other nodes. All its connections share one, so that a new connection
 * starts with what the others have measured. Safe on any thread.
 */
public record PeerNetwork(KnownAddresses addresses, RoundTripTimes roundTrips) {
    /** Uses the system's name service, and the kernel's estimates. */
    public PeerNetwork(Clock clock) {
        this(new KnownAddresses(clock, host -> new InetSocketAddress(host, 0).getAddress()),
                new RoundTripTimes(clock, RoundTripTimes::kernelEstimateMs));
    }
}
