package io.tidemark.broker.api;

import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.RequestListener;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.wire.DecodedRequest;
import io.tidemark.common.wire.ServedVersions;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes each request to the handler of its API key. Immutable except for its listeners; safe on any thread. */
public final class ApiRouter implements RequestListener, ServedVersions {
    private static final Logger LOG = LoggerFactory.getLogger(ApiRouter.class);

    private final Map<ApiKeys, ApiHandler<?, ?>> handlers = new EnumMap<>(ApiKeys.class);
    private final ApiVersionsApi apiVersions;
    private final List<Consumer<ClientConnection>> requestListeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<ClientConnection>> closeListeners = new CopyOnWriteArrayList<>();
    private volatile NodeStatusHandler nodeStatus = (_, _, responder) -> responder.closeConnection();

    /**
     * Creates a router for these handlers and its own handler of ApiVersions.
     *
     * @param images the newest metadata, for the feature levels in ApiVersions
     * @throws IllegalArgumentException if two handlers serve the same key
     */
    public ApiRouter(Collection<ApiHandler<?, ?>> handlers, Supplier<ClusterImage> images) {
        for (ApiHandler<?, ?> each : handlers) {
            if (this.handlers.put(each.key(), each) != null)
                throw new IllegalArgumentException("duplicate handler for " + each.key());
        }
        apiVersions = new ApiVersionsApi(this, images);
        this.handlers.put(ApiKeys.API_VERSIONS, apiVersions);
    }

    /** Returns the response to an ApiVersions request of a version that is not served. */
    public ApiVersionsResponseData unservedApiVersions() {
        return apiVersions.unserved();
    }

    /** Returns all registered handlers, in the order of their keys. */
    Collection<ApiHandler<?, ?>> handlers() {
        return handlers.values();
    }

    /** Registers a listener that is called before every request except Fetch, on the connection's shard. */
    public void onNonFetchRequest(Consumer<ClientConnection> listener) {
        requestListeners.add(listener);
    }

    /** Sets the handler of NodeStatus. Without one, such a request closes the connection. */
    public void onNodeStatusRequest(NodeStatusHandler handler) {
        nodeStatus = handler;
    }

    /** Registers a listener that is called after a connection has closed, on its shard. */
    public void onConnectionClosed(Consumer<ClientConnection> listener) {
        closeListeners.add(listener);
    }

    @Override
    public boolean serves(ApiKeys key, short version) {
        ApiHandler<?, ?> handler = handlers.get(key);
        return handler != null && handler.oldestVersion() <= version && version <= handler.latestVersion();
    }

    @Override
    public void onRequest(ClientConnection connection, DecodedRequest.Request request,
            Responder<ApiMessage> responder) {
        ApiHandler<?, ?> handler = handlers.get(request.apiKey());
        if (handler == null)
            throw new IllegalStateException(request.apiKey() + " is not served, but was decoded");
        try {
            if (request.apiKey() != ApiKeys.FETCH)
                requestListeners.forEach(each -> each.accept(connection));
            handle(handler, connection, request, responder);
        } catch (RuntimeException e) {
            LOG.error("Unexpected error handling {} version {} from {}", request.apiKey(), request.version(),
                    connection, e);
            responder.closeConnection();
        }
    }

    @SuppressWarnings("unchecked")
    private static <Q extends ApiMessage, R extends ApiMessage> void handle(ApiHandler<Q, R> handler,
            ClientConnection connection, DecodedRequest.Request request, Responder<ApiMessage> responder) {
        handler.handle(new ApiRequest<>(connection, request.header(), (Q) request.body()),
                (Responder<R>) responder);
    }

    @Override
    public void onNodeStatus(ClientConnection connection, NodeStatusRequest request,
            Responder<ApiMessage> responder) {
        nodeStatus.handle(connection, request, responder);
    }

    @Override
    public void onClosed(ClientConnection connection) {
        closeListeners.forEach(each -> each.accept(connection));
    }
}
