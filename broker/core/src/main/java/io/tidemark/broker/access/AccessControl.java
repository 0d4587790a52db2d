package io.tidemark.broker.access;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.CompletingResponder;
import io.tidemark.broker.api.NodeStatusHandler;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.Authorizer;
import io.tidemark.common.metadata.image.ClusterImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** Applies the access rules to all requests, before their handlers get them. Immutable; safe on any thread. */
public final class AccessControl {
    private final Map<ApiKeys, AccessRule<?, ?>> rules = new EnumMap<>(ApiKeys.class);
    private final Supplier<Authorizer> authorizer;
    private final Supplier<ClusterImage> images;
    private final AuditLog audit;

    /**
     * Creates the access control of a node.
     *
     * @param authorizer returns the one of the newest metadata
     * @throws IllegalArgumentException if two rules are for the same key
     */
    public AccessControl(Collection<AccessRule<?, ?>> rules, Supplier<Authorizer> authorizer,
            Supplier<ClusterImage> images, AuditLog audit) {
        this.authorizer = authorizer;
        this.images = images;
        this.audit = audit;
        for (AccessRule<?, ?> each : rules) {
            if (this.rules.put(each.key(), each) != null)
                throw new IllegalArgumentException("duplicate access rule for " + each.key());
        }
    }

    /**
     * Returns a handler that passes on only what the client may do.
     *
     * @throws IllegalArgumentException if there is no rule for the handler's key
     */
    @SuppressWarnings("unchecked") // A key has one type of request, and one of response.
    public <Q extends ApiMessage, R extends ApiMessage> ApiHandler<Q, R> guard(ApiHandler<Q, R> handler) {
        AccessRule<?, ?> rule = rules.get(handler.key());
        if (rule == null)
            throw new IllegalArgumentException("no access rule for " + handler.key());
        return new GuardedHandler<>(handler, (AccessRule<Q, R>) rule,
                ClusterChange.KEYS.contains(handler.key()), this);
    }

    /** Returns a handler that tells clients only what they may know. */
    public NodeStatusHandler guard(NodeStatusHandler handler) {
        return new GuardedNodeStatus(handler, connection -> access(connection, GuardedNodeStatus.NAME),
                images,
                audit);
    }

    /** Returns what the client of a request may do besides that request; the rights that it lacks are logged. */
    public ClientAccess access(ApiRequest<?> request) {
        return access(request.connection(), ApiKeys.forId(request.header().requestApiKey()).name);
    }

    private ClientAccess access(ClientConnection connection, String request) {
        ClientAccess client = access(connection, _ -> {});
        return new ClientAccess(client.principal(), client.host(), client.authorizer(),
                missing -> audit.refused(client, request, missing));
    }

    private ClientAccess access(ClientConnection connection, Consumer<AccessRight> onDenied) {
        return new ClientAccess(connection.principal(), connection.remoteAddress(), authorizer.get(),
                onDenied);
    }

    /** A handler behind its rule. */
    private record GuardedHandler<Q extends ApiMessage, R extends ApiMessage>(ApiHandler<Q, R> handler,
            AccessRule<Q, R> rule, boolean isAudited, AccessControl control) implements ApiHandler<Q, R> {
        @Override
        public ApiKeys key() {
            return handler.key();
        }

        @Override
        public short oldestVersion() {
            return handler.oldestVersion();
        }

        @Override
        public short oldestAnnouncedVersion() {
            return handler.oldestAnnouncedVersion();
        }

        @Override
        public short latestVersion() {
            return handler.latestVersion();
        }

        @Override
        public void handle(ApiRequest<Q> request, Responder<R> responder) {
            MissingRights missing = new MissingRights();
            ClientAccess access = control.access(request.connection(), missing);
            AccessDecision<Q, R> decision = rule.admit(request, access);
            if (!(decision instanceof AccessDecision.Granted))
                missing.rights.forEach(each -> control.audit.refused(access, key().name, each));
            switch (decision) {
                case AccessDecision.Granted<Q, R> _ -> pass(request, access, responder);
                case AccessDecision.Refused<Q, R>(R response) -> responder.respond(response);
                case AccessDecision.Restricted<Q, R>(Q permitted, UnaryOperator<R> completion) ->
                    pass(with(request, permitted), access, new CompletingResponder<>(responder, completion));
                case AccessDecision.Unanswerable<Q, R>(Q permitted) ->
                    pass(with(request, permitted), access, new ClosingResponder<>(responder));
            }
        }

        private static <Q extends ApiMessage> ApiRequest<Q> with(ApiRequest<Q> request, Q permitted) {
            return new ApiRequest<>(request.connection(), request.header(), permitted);
        }

        private void pass(ApiRequest<Q> request, ClientAccess access, Responder<R> responder) {
            if (!isAudited || ClusterChange.isRoutine(request, access)) {
                handler.handle(request, responder);
                return;
            }
            ClusterImage before = control.images.get();
            control.audit.permitted(access, key(), request.body());
            handler.handle(request, new CompletingResponder<>(responder, response -> {
                control.audit.completed(access, key(), request.body(), response, before);
                return response;
            }));
        }
    }

    /** Collects the rights that a client lacks for one request, up to a limit. */
    private static final class MissingRights implements Consumer<AccessRight> {
        private static final int MAX = 16;

        private List<AccessRight> rights = List.of();

        @Override
        public void accept(AccessRight right) {
            if (rights.isEmpty())
                rights = new ArrayList<>();
            if (rights.size() < MAX)
                rights.add(right);
        }
    }

    /** Closes the connection of a client that awaits no response, after its request was handled. */
    private record ClosingResponder<R extends ApiMessage>(Responder<R> responder) implements Responder<R> {
        @Override
        public void respond(R response) {
            responder.closeConnection();
        }

        @Override
        public void respondNothing() {
            responder.closeConnection();
        }

        @Override
        public void closeConnection() {
            responder.closeConnection();
        }
    }
}
