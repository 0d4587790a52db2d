package io.tidemark.broker.access;

import io.netty.util.AttributeKey;
import io.tidemark.broker.access.GuardedOperations.Admission;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.api.ConnectionObserver;
import io.tidemark.broker.api.NodeStatusHandler;
import io.tidemark.broker.api.RequestFilter;
import io.tidemark.broker.api.RequestHandler;
import io.tidemark.broker.api.TopicRights;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.ForwardingResponder;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.net.SegmentRegion;
import io.tidemark.broker.operation.NodeOperations;
import io.tidemark.common.access.AuthorizerPlugin;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.NodeStatusApi;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * Applies the same rules with an authorizer that is a plug-in. They run on its threads, while the connection handles no
 * later request. If the plug-in fails, the rule runs again on the shard, where every right is denied. Safe on any thread.
 */
final class PluginAccessControl extends AccessControl {
    /** Carries a decision past the quotas. Only one request of a connection is between the two stages at a time. */
    private static final AttributeKey<PluginDecision> DECISION = AttributeKey
            .valueOf(PluginDecision.class.getName());

    private record PluginDecision(DecidedRequest<?, ?> request, boolean isOfBroker) {}

    private final AuthorizerPlugin plugin;

    PluginAccessControl(AuthorizerPlugin plugin, Supplier<ClusterImage> images, AuditLog audit) {
        super(plugin, images, audit);
        this.plugin = plugin;
    }

    @Override
    public Optional<AuthorizerPlugin> plugin() {
        return Optional.of(plugin);
    }

    @Override
    public <Q extends ApiMessage, R extends ApiMessage> RequestHandler<Q, R> before(ApiHandler<Q, R> api,
            RequestHandler<Q, R> next) {
        return deciding(api, applying(api, next));
    }

    @Override
    public List<RequestFilter> after(RequestFilter first) {
        return List.of(this::deciding, first, this::applying);
    }

    private <Q extends ApiMessage, R extends ApiMessage> RequestHandler<Q, R> deciding(ApiHandler<Q, R> api,
            RequestHandler<Q, R> next) {
        ApiGuard<Q, R> guard = new ApiGuard<>(api);
        return (request, responder) -> {
            ClientConnection connection = request.connection();
            Supplier<PluginDecision> rule = () -> new PluginDecision(guard.admit(request),
                    BrokerRecognition.claimsToBeBroker(api, request) && super.isBroker(request));
            Consumer<Optional<PluginDecision>> resume = connection.hold(responder, decision -> {
                connection.attribute(DECISION).set(decision.orElseGet(rule));
                next.handle(request, responder);
            });
            plugin.evaluate(connection.shard(), context(request), rule, decision -> {
                // A rule may have created state for a connection that was closed meanwhile.
                if (connection.isClosed() && api instanceof ConnectionObserver observer)
                    observer.onClosed(connection);
                resume.accept(decision);
            });
        };
    }

    @SuppressWarnings("unchecked") // The decision is about this request.
    private <Q extends ApiMessage, R extends ApiMessage> RequestHandler<Q, R> applying(ApiHandler<Q, R> api,
            RequestHandler<Q, R> next) {
        RequestHandler<Q, R> handler = PluginAcls.KEYS.contains(api.key())
                ? new PluginAcls<>(plugin, this::context) : next;
        return (request, responder) -> {
            PluginDecision decision = request.connection().attribute(DECISION).getAndSet(null);
            ((DecidedRequest<Q, R>) decision.request()).apply(handler, responder);
        };
    }

    @Override
    public boolean isBroker(ApiRequest<?> request) {
        return request.connection().attribute(DECISION).get().isOfBroker();
    }

    @Override
    <R extends ApiMessage> Responder<R> completing(ApiRequest<?> request, Responder<R> responder,
            UnaryOperator<R> completion) {
        return new PluginResponder<>(plugin, request.connection().shard(), context(request), responder,
                completion);
    }

    @Override
    public NodeStatusHandler guard(NodeOperations operations) {
        GuardedOperations guarded = guarded(operations);
        return (connection, request, responder) -> {
            Shard shard = connection.shard();
            RequestContext context = context(connection,
                    new RequestHeader(ApiKeys.DESCRIBE_CLUSTER, (short) 0, NodeStatusApi.NAME, 0));
            Consumer<Supplier<ApiMessage>> respond = response -> shard.dispatch(
                    () -> plugin.evaluate(shard, context, response,
                            built -> built.ifPresentOrElse(responder::respond, responder::closeConnection)),
                    responder::closeConnection);
            Supplier<Admission> rule = () -> guarded.admit(access(connection, NodeStatusApi.NAME), request);
            plugin.evaluate(shard, context, rule, connection.hold(responder,
                    decision -> guarded.run(connection, decision.orElseGet(rule), responder, respond)));
        };
    }

    @Override
    TopicRights topicRights(BiPredicate<ClientAccess, String> rule) {
        TopicRights withinEvaluation = super.topicRights(rule);
        return new TopicRights() {
            @Override
            public Predicate<String> of(ApiRequest<?> request) {
                return withinEvaluation.of(request);
            }

            @Override
            public void resolve(ApiRequest<?> request, Supplier<Stream<String>> topics,
                    Consumer<Optional<Predicate<String>>> then) {
                List<String> names = topics.get().distinct().toList();
                Supplier<Predicate<String>> permitted = () -> names.stream().filter(of(request))
                        .collect(Collectors.toSet())::contains;
                Shard shard = request.connection().shard();
                shard.dispatch(() -> plugin.evaluate(shard, context(request), permitted, then),
                        () -> then.accept(Optional.empty()));
            }
        };
    }

    private RequestContext context(ApiRequest<?> request) {
        return context(request.connection(),
                new RequestHeader(ApiKeys.forId(request.header().requestApiKey()),
                        request.version(), Objects.requireNonNullElse(request.clientId(), ""),
                        request.header().correlationId()));
    }

    private RequestContext context(ClientConnection connection, RequestHeader header) {
        return plugin.context(header, connection.identity().loginListenerName(), connection.principal(),
                connection.remoteAddress());
    }

    /**
     * Completes a response on a thread of the authorizer. If that fails, the connection is closed: a list without the
     * resources that could not be checked would pass for complete.
     */
    private record PluginResponder<R extends ApiMessage>(AuthorizerPlugin plugin, Shard shard,
            RequestContext request,
            Responder<R> responder, UnaryOperator<R> completion) implements ForwardingResponder<R> {
        @Override
        public void respond(R response) {
            Runnable withhold = () -> {
                SegmentRegion.releaseAll(response);
                responder.closeConnection();
            };
            shard.dispatch(() -> plugin.evaluate(shard, request, () -> completion.apply(response),
                    completed -> completed.ifPresentOrElse(responder::respond, withhold)), withhold);
        }
    }
}
