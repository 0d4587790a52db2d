package io.tidemark.broker.access;

import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuditRule;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.api.CompletingResponder;
import io.tidemark.broker.api.Forwarding;
import io.tidemark.broker.api.NodeStatusHandler;
import io.tidemark.broker.api.RequestHandler;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.access.AclValidation;
import io.tidemark.common.access.Authorizer;
import io.tidemark.common.access.StandardAcl;
import io.tidemark.common.access.StandardAuthorizer;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies each API's access rule, by the newest ACLs, before its handler gets a request. Safe on any thread. */
final class AccessControl implements Authorization {
    private static final Logger LOG = LoggerFactory.getLogger(AccessControl.class);

    private final Supplier<ClusterImage> images;
    private final AuditLog audit;
    private volatile StandardAuthorizer authorizer;
    private final Supplier<Authorizer> newest;

    AccessControl(AccessSettings settings, Supplier<ClusterImage> images, AuditLog audit) {
        this.images = images;
        this.audit = audit;
        authorizer = StandardAuthorizer.of(settings, images.get().access());
        newest = () -> authorizer;
    }

    @Override
    public <Q extends ApiMessage, R extends ApiMessage> RequestHandler<Q, R> before(ApiHandler<Q, R> api,
            RequestHandler<Q, R> next) {
        return new GuardedHandler<>(api, next);
    }

    @Override
    public NodeStatusHandler guard(NodeStatusHandler handler) {
        return new GuardedNodeStatus(handler, connection -> access(connection, GuardedNodeStatus.NAME),
                images, audit);
    }

    @Override
    public Forwarding audited(Forwarding forwarding) {
        return new AuditedForwarding(forwarding, audit);
    }

    @Override
    public boolean isBroker(ApiRequest<?> request) {
        return access(request).quietly().mayOnCluster(AclOperation.CLUSTER_ACTION);
    }

    @Override
    public Predicate<String> visibleTopics(ApiRequest<?> request) {
        ClientAccess access = access(request).quietly();
        return topic -> access.may(AclOperation.DESCRIBE, ResourceType.TOPIC, topic);
    }

    @Override
    public Predicate<String> creatableTopics(ApiRequest<?> request) {
        ClientAccess access = access(request);
        return topic -> access.quietly().mayOnCluster(AclOperation.CREATE)
                || access.may(AclOperation.CREATE, ResourceType.TOPIC, topic);
    }

    @Override
    public Predicate<String> readableTopics(ApiRequest<?> request) {
        ClientAccess access = access(request);
        return topic -> access.may(AclOperation.READ, ResourceType.TOPIC, topic);
    }

    @Override
    public boolean isAllowed(KafkaPrincipal principal, InetAddress host, AccessRight right) {
        return authorizer.isAllowed(principal, host, right.operation(), right.type(), right.name());
    }

    @Override
    public void auditRefusal(KafkaPrincipal principal, InetAddress host, String request,
            AccessRight missing) {
        audit.refused(new ClientAccess(principal, host, authorizer, newest, _ -> {}), request, missing);
    }

    @Override
    public void auditChange(KafkaPrincipal principal, InetAddress host, String request, String change) {
        audit.changed(AuditLog.actor(principal, host), request, Stream.of(change));
    }

    @Override
    public void onDelta(ClusterDelta delta) {
        authorizer = authorizer.after(delta);
        delta.acls().stream().map(delta.after().access().aclsById()::get).filter(Objects::nonNull)
                .map(StandardAcl::of).forEach(AccessControl::warnIfIneffective);
    }

    /** Such an ACL is an ALLOW, or was stored by an earlier release. */
    private static void warnIfIneffective(StandardAcl acl) {
        AclValidation.problem(acl).ifPresent(
                problem -> LOG.warn("The ACL {} has no effect and should be replaced: {}", acl, problem));
    }

    /** Returns what the client of a request may do besides that request; the rights that it lacks are logged. */
    private ClientAccess access(ApiRequest<?> request) {
        return access(request.connection(), ApiKeys.forId(request.header().requestApiKey()).name);
    }

    private ClientAccess access(ClientConnection connection, String request) {
        ClientAccess client = access(connection, _ -> {});
        return new ClientAccess(client.principal(), client.host(), client.authorizer(), newest,
                missing -> audit.refused(client, request, missing));
    }

    private ClientAccess access(ClientConnection connection, Consumer<AccessRight> onDenied) {
        return new ClientAccess(connection.principal(), connection.remoteAddress(), authorizer, newest,
                onDenied);
    }

    /** A handler behind its rule. */
    private final class GuardedHandler<Q extends ApiMessage, R extends ApiMessage>
            implements
                RequestHandler<Q, R> {
        private final String name;
        private final AccessRule<Q, R> rule;
        private final @Nullable AuditRule<Q> changes;
        private final RequestHandler<Q, R> next;

        @SuppressWarnings("unchecked") // A key has one type of response.
        GuardedHandler(ApiHandler<Q, R> api, RequestHandler<Q, R> next) {
            name = api.key().name;
            rule = (AccessRule<Q, R>) api.accessRule();
            changes = api.auditRule().orElse(null);
            this.next = next;
        }

        @Override
        public void handle(ApiRequest<Q> request, Responder<R> responder) {
            MissingRights missing = new MissingRights();
            ClientAccess access = access(request.connection(), missing);
            AccessDecision<Q, R> decision = rule.admit(request, access);
            if (!(decision instanceof AccessDecision.Granted))
                missing.rights.forEach(each -> audit.refused(access, name, each));
            switch (decision) {
                case AccessDecision.Granted<Q, R> _ -> pass(request, access, responder);
                case AccessDecision.Refused<Q, R>(R response) -> responder.respond(response);
                case AccessDecision.Restricted<Q, R>(Q permitted, UnaryOperator<R> completion) ->
                    pass(with(request, permitted), access, new CompletingResponder<>(responder, completion));
                case AccessDecision.Unanswerable<Q, R>(Q permitted) ->
                    pass(with(request, permitted), access, new ClosingResponder<>(responder));
            }
        }

        private ApiRequest<Q> with(ApiRequest<Q> request, Q permitted) {
            return new ApiRequest<>(request.connection(), request.header(), permitted);
        }

        private void pass(ApiRequest<Q> request, ClientAccess access, Responder<R> responder) {
            if (changes == null || changes.isRoutine(request, access)) {
                next.handle(request, responder);
                return;
            }
            ClusterImage before = images.get();
            audit.changed(access, name, changes.requested(request.body()));
            next.handle(request, new CompletingResponder<>(responder, response -> {
                audit.changed(access, name, changes.completed(request.body(), response, before));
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
