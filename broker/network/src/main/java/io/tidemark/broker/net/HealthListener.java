package io.tidemark.broker.net;

import io.tidemark.broker.net.admission.AddressQuotas;
import io.tidemark.broker.net.admission.ConnectionLimits;
import io.tidemark.broker.net.admission.ConnectionQuota;
import io.tidemark.broker.net.affinity.ConnectionHosts;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.config.Listener;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.port.Clock;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.wire.DecodedRequest;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * The listener for health checks, which have neither TLS nor a login. It responds to requests for the node's own
 * status, and closes the connection on any other. Its connections do not count for the limits of clients, so that a
 * node with too many clients is still healthy.
 */
final class HealthListener {
    private static final String NAME = "HEALTH";
    private static final int MAX_CONNECTIONS = 64;

    private HealthListener() {}

    /** Creates the listener; empty if the node has none. */
    static Optional<ClientListener> of(NodeConfig config, ConnectionHosts hosts, AddressQuotas addresses,
            Clock clock) {
        ConnectionLimits limits = ConnectionLimits.fixed(MAX_CONNECTIONS);
        return config.get(ListenerKeys.HEALTH_LISTENER).map(address -> {
            int colon = address.lastIndexOf(':');
            String host = address.substring(0, colon).replace("[", "").replace("]", "");
            return new ClientListener(new Listener(NAME, SecurityProtocol.PLAINTEXT, host,
                    Integer.parseInt(address.substring(colon + 1))), hosts,
                    new ConnectionQuota(limits, addresses, MemoryBudget.unlimited(), clock));
        });
    }

    /** Returns a listener that passes on nothing but requests for the status of the node alone. */
    static RequestListener statusOnly(RequestListener node) {
        return new RequestListener() {
            @Override
            public void onRequest(ClientConnection connection, DecodedRequest.Request request,
                    Responder<ApiMessage> responder) {
                responder.closeConnection();
            }

            @Override
            public void onNodeStatus(ClientConnection connection, NodeStatusRequest request,
                    Responder<ApiMessage> responder) {
                node.onNodeStatus(connection, NodeStatusRequest.getDefaultInstance(), responder);
            }

            @Override
            public void onClosed(ClientConnection connection) {
                // No request of the connection has reached the node.
            }
        };
    }
}
