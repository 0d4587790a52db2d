package io.tidemark.broker.follow;

import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.net.link.RequestLink;
import io.tidemark.broker.peer.BrokerAddresses;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.sim.SimulatedClock;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;

/** Creates the fetchers of a simulated broker's followers, over simulated connections. */
public final class SimulatedFetchers {
    private SimulatedFetchers() {}

    /**
     * Creates the fetchers of one shard.
     *
     * @param maxBytes the maximum size of one response, and of one partition in it
     * @param connector opens a connection to the broker on a host
     */
    public static ShardFetchers of(Shard shard, Clock clock, int brokerId, LongSupplier brokerEpoch,
            BrokerAddresses addresses, int maxWaitMs, int maxBytes,
            BiFunction<String, BrokerLink.Listener, RequestLink> connector) {
        return new ShardFetchers(new ShardFetchers.Context(shard, clock, brokerId, brokerEpoch, addresses,
                (_, host, _, listener) -> connector.apply(host, listener),
                new FetchSettings(maxWaitMs, 1, maxBytes, maxBytes, 200,
                        new FetchSettings.GrowthLimits(maxBytes, maxBytes, maxBytes)),
                new LeaderContact(new SimulatedClock())));
    }
}
