package io.tidemark.controller.service;

import io.tidemark.controller.decision.Decision;
import java.util.EnumMap;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * The registry of the requests that a controller handles. Filled by one thread when a node starts, and read by the
 * controller's shard from then on.
 */
public final class CommandRegistry {
    /** How one kind of request is handled. */
    sealed interface Handler {
        /** Queued, and decided by the active controller. */
        record Queued(Decision<ApiMessage, ApiMessage> decision) implements Handler {}

        /** Passed to an endpoint at once. */
        record Immediate(VersionedEndpoint<ApiMessage, ApiMessage> endpoint) implements Handler {}
    }

    private final Map<ApiKeys, Handler> handlers = new EnumMap<>(ApiKeys.class);

    /** Registers a decision for a kind of request; such requests are queued. */
    @SuppressWarnings("unchecked")
    public <Q extends ApiMessage, R extends ApiMessage> CommandRegistry decide(ApiKeys key, Class<Q> request,
            Decision<Q, R> decision) {
        requireType(key, request);
        return add(key, new Handler.Queued((Decision<ApiMessage, ApiMessage>) decision));
    }

    /** Registers an endpoint for a kind of request; such requests are passed on at once. */
    public <Q extends ApiMessage, R extends ApiMessage> CommandRegistry serve(ApiKeys key, Class<Q> request,
            Endpoint<Q, R> endpoint) {
        VersionedEndpoint<Q, R> ignoringVersion = (connection, _, body, callback) -> endpoint.onRequest(
                connection, body,
                callback);
        return serveVersions(key, request, ignoringVersion);
    }

    /** Registers an endpoint that also receives the version; such requests are passed on at once. */
    @SuppressWarnings("unchecked")
    public <Q extends ApiMessage, R extends ApiMessage> CommandRegistry serveVersions(ApiKeys key,
            Class<Q> request, VersionedEndpoint<Q, R> endpoint) {
        requireType(key, request);
        return add(key, new Handler.Immediate((VersionedEndpoint<ApiMessage, ApiMessage>) endpoint));
    }

    private CommandRegistry add(ApiKeys key, Handler handler) {
        if (handlers.putIfAbsent(key, handler) != null)
            throw new IllegalArgumentException(key + " is already registered");
        return this;
    }

    private static void requireType(ApiKeys key, Class<?> request) {
        if (!request.isInstance(key.messageType.newRequest()))
            throw new IllegalArgumentException("a request of " + key + " is no " + request.getSimpleName());
    }

    @Nullable
    Handler handler(ApiKeys key) {
        return handlers.get(key);
    }
}
