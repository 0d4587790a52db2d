package io.tidemark.broker.follow;

import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.net.link.RequestLink;
import io.tidemark.broker.peer.BrokerAddresses;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.sim.SimulatedClock;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;

/** Creates the fetchers of a simulated broker's followers, over simulated connections. */
public final class SimulatedFetchers {
    /** The size with which the fetches for heavily written partitions begin; no other fetches have it. */
    public static final int FIRST_BULK_BYTES = FetchSizer.MIN_BYTES;

    private static final long DIRECT_MEMORY_BYTES = 256L << 20;

    private final FetchSettings settings;

    private SimulatedFetchers(FetchSettings settings) {
        this.settings = settings;
    }

    /** Returns fetchers whose responses, and each partition in them, have at most this many bytes. */
    public static SimulatedFetchers ofFixedSize(int maxWaitMs, int maxBytes) {
        return new SimulatedFetchers(new FetchSettings(maxWaitMs, 1, maxBytes, maxBytes, 200,
                new FetchSettings.GrowthLimits(maxBytes, Integer.MAX_VALUE, DIRECT_MEMORY_BYTES)));
    }

    public static SimulatedFetchers configuredBy(NodeConfig node) {
        return new SimulatedFetchers(FetchSettings.of(node, DIRECT_MEMORY_BYTES));
    }

    /**
     * Creates the fetchers of one shard.
     *
     * @param connector opens a connection to the broker on a host
     */
    public ShardFetchers create(Shard shard, Clock clock, int brokerId, LongSupplier brokerEpoch,
            BrokerAddresses addresses, BiFunction<String, BrokerLink.Listener, RequestLink> connector) {
        return new ShardFetchers(new ShardFetchers.Context(shard, clock, brokerId, brokerEpoch, addresses,
                (_, host, _, listener) -> connector.apply(host, listener), settings,
                new LeaderContact(new SimulatedClock())));
    }
}
