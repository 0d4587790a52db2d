package io.tidemark.broker.access;

import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.api.AuditRule;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.api.CompletingResponder;
import io.tidemark.broker.api.Forwarding;
import io.tidemark.broker.api.NodeStatusHandler;
import io.tidemark.broker.api.RequestHandler;
import io.tidemark.broker.api.TopicRights;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.ForwardingResponder;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.operation.NodeOperations;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.AclValidation;
import io.tidemark.common.access.Authorizer;
import io.tidemark.common.access.StandardAcl;
import io.tidemark.common.access.StandardAuthorizer;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.status.NodeStatusApi;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies each API's access rule, by the newest ACLs, before its handler gets a request. Safe on any thread. */
sealed class AccessControl implements Authorization permits PluginAccessControl {
    private static final Logger LOG = LoggerFactory.getLogger(AccessControl.class);

    private final Supplier<ClusterImage> images;
    private final AuditLog audit;
    private volatile AuditTopicRights authorizer;
    private final Supplier<Authorizer> newest;

    AccessControl(Authorizer first, Supplier<ClusterImage> images, AuditLog audit) {
        this.images = images;
        this.audit = audit;
        authorizer = new AuditTopicRights(new DeadLetterRights(first, images));
        newest = () -> authorizer;
    }

    @Override
    public <Q extends ApiMessage, R extends ApiMessage> RequestHandler<Q, R> before(ApiHandler<Q, R> api,
            RequestHandler<Q, R> next) {
        ApiGuard<Q, R> guard = new ApiGuard<>(api);
        return (request, responder) -> guard.admit(request).apply(next, responder);
    }

    @Override
    public NodeStatusHandler guard(NodeOperations operations) {
        GuardedOperations guarded = guarded(operations);
        return (connection, request, responder) -> guarded.run(connection,
                guarded.admit(access(connection, NodeStatusApi.NAME), request), responder,
                response -> responder.respond(response.get()));
    }

    final GuardedOperations guarded(NodeOperations operations) {
        return new GuardedOperations(operations, images, audit);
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
    public TopicRights visibleTopics() {
        return topicRights(
                (access, topic) -> access.quietly().may(AclOperation.DESCRIBE, ResourceType.TOPIC, topic));
    }

    @Override
    public TopicRights creatableTopics() {
        return topicRights((access, topic) -> access.quietly().mayOnCluster(AclOperation.CREATE)
                || access.may(AclOperation.CREATE, ResourceType.TOPIC, topic));
    }

    @Override
    public TopicRights readableTopics() {
        return topicRights((access, topic) -> access.may(AclOperation.READ, ResourceType.TOPIC, topic));
    }

    @Override
    public TopicRights writableTopics() {
        return topicRights((access, topic) -> access.may(AclOperation.WRITE, ResourceType.TOPIC, topic));
    }

    TopicRights topicRights(BiPredicate<ClientAccess, String> rule) {
        return request -> {
            ClientAccess access = access(request);
            return topic -> rule.test(access, topic);
        };
    }

    /** Returns a responder that applies the rest of a rule to the response. */
    <R extends ApiMessage> Responder<R> completing(ApiRequest<?> request, Responder<R> responder,
            UnaryOperator<R> completion) {
        return new CompletingResponder<>(responder, completion);
    }

    @Override
    public Optional<Authorizer> acls() {
        return Optional.of(authorizer);
    }

    @Override
    public boolean isAllowed(KafkaPrincipal principal, InetAddress host, AccessRight right) {
        return authorizer.isAllowed(principal, host, right.operation(), right.type(), right.name());
    }

    @Override
    public void auditRefusal(KafkaPrincipal principal, InetAddress host, String request,
            AccessRight missing) {
        audit.refused(principal, host, request, missing);
    }

    @Override
    public Optional<AuditLog> auditLog() {
        return Optional.of(audit);
    }

    @Override
    public void onDelta(ClusterDelta delta) {
        if (!StandardAuthorizer.isAffectedBy(delta)
                || !(authorizer.others().configured() instanceof StandardAuthorizer standard))
            return;
        authorizer = new AuditTopicRights(new DeadLetterRights(standard.after(delta), images));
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

    final ClientAccess access(ClientConnection connection, String request) {
        ClientAccess client = access(connection, _ -> {});
        return new ClientAccess(client.principal(), client.host(), client.authorizer(), newest,
                missing -> refused(connection, client, request, missing));
    }

    private void refused(ClientConnection connection, ClientAccess client, String request,
            AccessRight missing) {
        connection.activity().onRefused(request, missing);
        audit.refused(client.principal(), client.host(), request, missing);
    }

    private ClientAccess access(ClientConnection connection, Consumer<AccessRight> onDenied) {
        return new ClientAccess(connection.principal(), connection.remoteAddress(), authorizer, newest,
                onDenied);
    }

    /** The rules of an API. */
    final class ApiGuard<Q extends ApiMessage, R extends ApiMessage> {
        private final String name;
        private final AccessRule<Q, R> rule;
        private final @Nullable AuditRule<Q> changes;

        @SuppressWarnings("unchecked") // A key has one type of response.
        ApiGuard(ApiHandler<Q, R> api) {
            name = api.key().name;
            rule = (AccessRule<Q, R>) api.accessRule();
            changes = api.auditRule().orElse(null);
        }

        DecidedRequest<Q, R> admit(ApiRequest<Q> request) {
            MissingRights missing = new MissingRights();
            ClientAccess access = access(request.connection(), missing);
            AccessDecision<Q, R> decision = rule.admit(request, access);
            if (!(decision instanceof AccessDecision.Granted))
                missing.rights.forEach(each -> refused(request.connection(), access, name, each));
            return new DecidedRequest<>(request, access, decision,
                    changes == null || changes.isRoutine(request, access) ? null : changes);
        }
    }

    /** A request with the decision of its rule, which has not taken effect yet. */
    final class DecidedRequest<Q extends ApiMessage, R extends ApiMessage> {
        private final ApiRequest<Q> request;
        private final ClientAccess access;
        private final AccessDecision<Q, R> decision;
        private final @Nullable AuditRule<Q> changes;

        DecidedRequest(ApiRequest<Q> request, ClientAccess access, AccessDecision<Q, R> decision,
                @Nullable AuditRule<Q> changes) {
            this.request = request;
            this.access = access;
            this.decision = decision;
            this.changes = changes;
        }

        void apply(RequestHandler<Q, R> next, Responder<R> responder) {
            switch (decision) {
                case AccessDecision.Granted<Q, R> _ -> pass(request, next, responder);
                case AccessDecision.Refused<Q, R>(R response) -> responder.respond(response);
                case AccessDecision.Restricted<Q, R>(Q permitted, UnaryOperator<R> completion) ->
                    pass(with(permitted), next, completing(request, responder, completion));
                case AccessDecision.Unanswerable<Q, R>(Q permitted) ->
                    pass(with(permitted), next, new ClosingResponder<>(responder));
            }
        }

        private ApiRequest<Q> with(Q permitted) {
            return new ApiRequest<>(request.connection(), request.header(), permitted);
        }

        private void pass(ApiRequest<Q> permitted, RequestHandler<Q, R> next, Responder<R> responder) {
            if (changes == null) {
                next.handle(permitted, responder);
                return;
            }
            ApiKeys key = ApiKeys.forId(request.header().requestApiKey());
            AuditActor actor = AuditActor.of(access.principal(), access.host());
            // A plug-in keeps its ACLs itself, so the controller commits no event about them.
            boolean isOfPlugin = plugin().isPresent() && PluginAcls.KEYS.contains(key);
            ClusterImage before = images.get();
            next.handle(permitted,
                    new AuditedResponder<>(responder, changes.requested(permitted.body()).toList(),
                            response -> changes.completed(permitted.body(), response, before),
                            each -> audit.record(actor, key.name,
                                    isOfPlugin ? new AuditDraft(each.entry(), false) : each)));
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
    private record ClosingResponder<R extends ApiMessage>(
            Responder<R> responder) implements ForwardingResponder<R> {
        @Override
        public void respond(R response) {
            responder.closeConnection();
        }

        @Override
        public void respondNothing() {
            responder.closeConnection();
        }
    }
}
