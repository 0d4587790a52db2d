package io.tidemark.broker.http;

import io.tidemark.broker.net.link.BrokerConnector;
import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.net.link.LinkSecurity;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.system.EventLoopShard;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.jspecify.annotations.Nullable;

/**
 * What the node provides to the links on which it acts for the users of its HTTP listener. Thread-safe.
 *
 * @param brokers returns the registered ones with their addresses for other brokers, the fenced ones last
 * @param lookups threads that resolve host names
 */
public record LinkEnvironment(NodeConfig config, Supplier<DynamicBrokerConfig> settings,
        Supplier<String> clusterId, Supplier<Stream<Node>> brokers,
        Executor lookups, LinkSecurity security, Clock clock, FaultHandler faults) {
    /** Starts to connect to a broker, as this node; returns null if the broker is not registered. */
    public @Nullable BrokerLink dial(EventLoopShard loop, int broker, BrokerLink.Listener listener) {
        return brokers.get().filter(node -> node.id() == broker).findFirst()
                .map(node -> BrokerLink.open(loop, lookups, security, node.host(), node.port(),
                        BrokerConnector.CONNECT_TIMEOUT_MS, listener).expecting(clusterId.get(), broker))
                .orElse(null);
    }
}
