package io.tidemark.broker.rest.client;

import io.tidemark.broker.http.LinkEnvironment;
import io.tidemark.broker.net.link.BrokerConnector;
import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.net.link.RequestLink;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.common.system.EventLoopShard;
import org.apache.kafka.common.Node;

/** Opens the gateway's connections to brokers. Used on its event loop. */
@FunctionalInterface
public interface LinkDialer {
    /** The client id of all requests for HTTP clients, to which quotas can refer. */
    String CLIENT_ID = "tidemark-http";

    /** Starts to connect; throws a {@link RestError} if the broker has no address. */
    RequestLink open(int broker, BrokerLink.Listener listener);

    static LinkDialer of(EventLoopShard loop, LinkEnvironment node) {
        return (broker, listener) -> {
            Node address = node.brokers().get().filter(each -> each.id() == broker).findFirst()
                    .orElseThrow(() -> RestError.unavailable("Broker " + broker + " is not registered."));
            return BrokerLink
                    .open(loop, node.lookups(), node.security(), address.host(), address.port(),
                            BrokerConnector.CONNECT_TIMEOUT_MS, listener)
                    .expecting(node.clusterId().get(), broker).named(CLIENT_ID);
        };
    }
}
