package io.tidemark.broker.net;

import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.wire.DecodedRequest;
import io.tidemark.common.wire.NodeStatusBody;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Handles the requests of connections. Called on the connection's shard, in the order of the connection's requests.
 */
public interface RequestListener {
    /**
     * Handles a request. Its records are memory of the frame, which is kept until the response is given, or
     * until {@link Responder#releaseFrame}.
     *
     * @param responder must be called exactly once, now or later, on any thread
     */
    void onRequest(ClientConnection connection, DecodedRequest.Request request,
            Responder<ApiMessage> responder);

    /**
     * Handles a request for the node's status.
     *
     * @param responder as in {@link #onRequest}; the response is a {@link NodeStatusBody}
     */
    void onNodeStatus(ClientConnection connection, NodeStatusRequest request,
            Responder<ApiMessage> responder);

    /** Handles the end of a connection. Its pending requests continue, and their responses are dropped. */
    void onClosed(ClientConnection connection);
}
