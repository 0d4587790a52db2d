package io.tidemark.broker.net.link;

import io.tidemark.broker.net.frame.SocketBuffers;
import io.tidemark.common.system.EventLoopShard;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Opens a shard's connections to the other brokers of its cluster. */
@FunctionalInterface
public interface BrokerConnector {
    int CONNECT_TIMEOUT_MS = 1_000;

    RequestLink open(int brokerId, String host, int port, BrokerLink.Listener listener);

    /**
     * Returns a connector over the network.
     *
     * @param resolver resolves host names, which may block
     */
    static BrokerConnector of(EventLoopShard shard, Executor resolver, LinkSecurity security,
            SocketBuffers buffers, Supplier<String> clusterId) {
        return (brokerId, host, port, listener) -> BrokerLink
                .open(shard, resolver, security, buffers, host, port, CONNECT_TIMEOUT_MS, listener)
                .expecting(clusterId.get(), brokerId);
    }
}
