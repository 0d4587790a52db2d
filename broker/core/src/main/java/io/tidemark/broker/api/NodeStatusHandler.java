package io.tidemark.broker.api;

import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.status.NodeStatusRequest;
import org.apache.kafka.common.protocol.ApiMessage;

/** Serves the requests for the node's status, which are not part of Kafka's protocol. */
@FunctionalInterface
public interface NodeStatusHandler {
    /**
     * Handles a request. Called on the shard of its connection; must not block.
     *
     * @param responder must be called exactly once, now or later, on any thread
     */
    void handle(ClientConnection connection, NodeStatusRequest request, Responder<ApiMessage> responder);
}
