package io.tidemark.broker.api;

import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.RequestListener;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.wire.DecodedRequest;
import io.tidemark.common.wire.ServedVersions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes each request to the handler of its API key. Immutable; safe on any thread. */
public final class ApiRouter implements RequestListener, ServedVersions {
    private static final Logger LOG = LoggerFactory.getLogger(ApiRouter.class);

    /** An API, and the first stage that its requests pass. */
    private record Route<Q extends ApiMessage, R extends ApiMessage>(ApiHandler<Q, R> api,
            RequestHandler<Q, R> entry) {
        static <Q extends ApiMessage, R extends ApiMessage> Route<Q, R> of(ApiHandler<Q, R> api,
                List<RequestFilter> filters) {
            RequestHandler<Q, R> entry = new SerialListings<>(api);
            for (RequestFilter each : filters.reversed())
                entry = each.before(api, entry);
            return new Route<>(api, entry);
        }

        @SuppressWarnings("unchecked") // A key has one type of request, and one of response.
        void handle(ClientConnection connection, DecodedRequest.Request request,
                Responder<ApiMessage> responder) {
            entry.handle(new ApiRequest<>(connection, request.header(), (Q) request.body()),
                    (Responder<R>) responder);
        }
    }

    private final Map<ApiKeys, Route<?, ?>> routes = new EnumMap<>(ApiKeys.class);
    private final List<ConnectionObserver> observers = new ArrayList<>();
    private final NodeStatusHandler nodeStatus;
    private final ApiVersionsApi apiVersions;

    /**
     * Creates a router for these handlers and its own handler of ApiVersions, which passes no filter.
     *
     * @param filters in the order in which requests pass them
     * @param images the newest metadata, for the feature levels in ApiVersions
     * @throws IllegalArgumentException if two handlers serve the same key
     */
    public ApiRouter(int nodeId, Collection<ApiHandler<?, ?>> handlers, List<RequestFilter> filters,
            NodeStatusHandler nodeStatus, Supplier<ClusterImage> images) {
        this.nodeStatus = nodeStatus;
        for (ApiHandler<?, ?> each : handlers) {
            if (routes.put(each.key(), Route.of(each, filters)) != null)
                throw new IllegalArgumentException("duplicate handler for " + each.key());
            if (each instanceof ConnectionObserver observer)
                observers.add(observer);
        }
        apiVersions = new ApiVersionsApi(nodeId, handlers.stream(), images);
        routes.put(ApiKeys.API_VERSIONS, Route.of(apiVersions, List.of()));
    }

    /** Returns the response to an ApiVersions request of a version that is not served. */
    public ApiVersionsResponseData unservedApiVersions() {
        return apiVersions.unserved();
    }

    /** Returns all handlers, in the order of their keys. */
    public Stream<ApiHandler<?, ?>> handlers() {
        return routes.values().stream().map(Route::api);
    }

    @Override
    public boolean serves(ApiKeys key, short version) {
        Route<?, ?> route = routes.get(key);
        return route != null && route.api.oldestVersion() <= version && version <= route.api.latestVersion();
    }

    @Override
    public void onRequest(ClientConnection connection, DecodedRequest.Request request,
            Responder<ApiMessage> responder) {
        Route<?, ?> route = routes.get(request.apiKey());
        if (route == null)
            throw new IllegalStateException(request.apiKey() + " is not served, but was decoded");
        try {
            if (request.apiKey() != ApiKeys.FETCH)
                observers.forEach(each -> each.onRequest(connection));
            // The response to a fetch that an observer has completed may have closed the connection.
            if (connection.isClosed())
                responder.respondNothing();
            else
                route.handle(connection, request, responder);
        } catch (RuntimeException e) {
            LOG.error("Unexpected error handling {} version {} from {}", request.apiKey(), request.version(),
                    connection, e);
            responder.closeConnection();
        }
    }

    @Override
    public void onNodeStatus(ClientConnection connection, NodeStatusRequest request,
            Responder<ApiMessage> responder) {
        nodeStatus.handle(connection, request, responder);
    }

    @Override
    public void onClosed(ClientConnection connection) {
        observers.forEach(each -> each.onClosed(connection));
    }
}
