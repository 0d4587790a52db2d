package io.tidemark.broker.peer;

import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.net.link.RequestLink;
import io.tidemark.common.port.Shard;
import java.util.function.BiFunction;

/** Sends a simulated broker's requests to others, over simulated connections. */
public final class SimulatedPeers {
    private SimulatedPeers() {}

    /** Creates an instance that is owned by one shard. {@code connector} opens a connection to the broker on a host. */
    public static Peers of(Shard shard, BrokerAddresses addresses,
            BiFunction<String, BrokerLink.Listener, RequestLink> connector) {
        return new BrokerCalls(shard, addresses, (_, host, _, listener) -> connector.apply(host, listener));
    }
}
