package io.tidemark.broker.node;

import com.google.protobuf.ByteString;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import io.tidemark.broker.access.Authorization;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRouter;
import io.tidemark.broker.api.ErrorResponses;
import io.tidemark.broker.api.Forwarding;
import io.tidemark.broker.api.RequestFilter;
import io.tidemark.broker.api.RequestHandler;
import io.tidemark.broker.api.TopicCreator;
import io.tidemark.broker.api.cluster.ClusterService;
import io.tidemark.broker.api.cluster.LogLevels;
import io.tidemark.broker.authentication.NodeAuthentication;
import io.tidemark.broker.net.ToolNetwork;
import io.tidemark.broker.net.security.ClientAudit;
import io.tidemark.broker.net.security.ConnectionSecurity;
import io.tidemark.broker.net.security.RefusalLog;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.access.AuthorizerPlugin;
import io.tidemark.common.config.Listener;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.system.EventLoopShard;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.task.Outcome;
import io.tidemark.common.tls.ListenerTls;
import io.tidemark.common.tls.NodeTls;
import io.tidemark.controller.call.ForwardRequest;
import io.tidemark.controller.decision.Refusal;
import io.tidemark.controller.node.ToolGateway;
import io.tidemark.controller.rpc.ConfiguredTls;
import io.tidemark.controller.rpc.ToolServer;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Serves Kafka's tools on a controller's port (KIP-919), with a broker's connections, access rules and handlers. They
 * run on a shard of their own, whose thread starts with the first tool. Created and closed by the thread that runs the
 * node.
 */
final class ControllerTools implements ToolServer, RequestFilter {
    /** The most resources in one DescribeConfigs, whose response has a thousand times the size of the request. */
    static final int MAX_DESCRIBED = 1_000;

    private static final int REST_MS = 5_000;

    /** How long an outdated image stays in memory if no request replaces it. */
    private static final int REFRESH_MS = 10_000;

    private final ToolGateway controller;
    private final boolean hasAuthorizer;
    private final ShardGroup shards;
    private final MetadataCache images;
    private final NodeAuthentication authentication;
    private final Authorization authorization;
    private final Consumer<SocketChannel> connections;
    private boolean isRefreshing;

    /** @throws IOException if a setting cannot be used, with a sentence for the operator */
    ControllerTools(NodeConfig config, NodeEnvironment environment, ToolGateway controller,
            Optional<AuthorizerPlugin> authorizer, ClientAudit audit)
            throws IOException {
        this.controller = controller;
        hasAuthorizer = !config.get(SecurityKeys.AUTHORIZER_CLASS_NAME).isEmpty();
        Clock clock = environment.clock();
        Listener listener = ConfiguredTls.listener(config);
        images = new MetadataCache(config, null);
        authentication = NodeAuthentication.ofTools(config, listener, () -> controller.image().access(),
                clock);
        authorization = Authorization.of(config, authorizer, images, clock, audit);
        shards = ShardGroup.start("controller-tools", 1, environment.faults());
        ListenerTls tls = controller.tls();
        ConnectionSecurity security = new ConnectionSecurity(
                tls == null ? NodeTls.NONE : NodeTls.NONE.with(listener.name(), tls),
                authentication, shard(), new RefusalLog(shard(), clock), audit);
        ApiRouter router = router(config, environment.logLevels());
        connections = new ToolNetwork(config, listener, shards, clock, security).acceptor(router, router,
                router::unservedApiVersions);
    }

    private ApiRouter router(NodeConfig config, LogLevels logLevels) {
        Forwarding forwarding = StoreCheck.ofController(
                new ForwardingToController(shard(), (request, _, done) -> call(request, done)),
                () -> images.settings().broker());
        ClusterService cluster = new ClusterService(config, images, forwarding, new TopicCreator(forwarding),
                logLevels);
        return new ApiRouter(config.nodeId(), cluster.controllerHandlers(), List.of(this, authorization),
                (_, _, responder) -> responder.closeConnection(), controller::image);
    }

    /** Returns to this shard with the response, so that the controller's does not parse it. */
    private void call(ForwardRequest request, Consumer<Outcome<ByteString>> done) {
        controller.call(request, outcome -> shard().dispatch(() -> done.accept(outcome), () -> {}));
    }

    private EventLoopShard shard() {
        return shards.shard(0);
    }

    @Override
    public EventLoop eventLoop() {
        return shard().eventLoop();
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // A failed close also closes the channel.
    public void serve(SocketChannel channel) {
        if (!controller.isReady()) {
            channel.close();
            return;
        }
        if (!isRefreshing)
            refreshRegularly();
        connections.accept(channel);
    }

    /** Takes the newest metadata before each request, so that the controller need not queue its changes for tools. */
    @Override
    @SuppressWarnings("unchecked") // A key has one type of response.
    public <Q extends ApiMessage, R extends ApiMessage> RequestHandler<Q, R> before(ApiHandler<Q, R> api,
            RequestHandler<Q, R> next) {
        return (request, responder) -> {
            refresh();
            refusal(request.body()).ifPresentOrElse(
                    refusal -> responder.respond((R) ErrorResponses.of(api.key(), request.version(),
                            request.body(), refusal.error(), refusal.why())),
                    () -> next.handle(request, responder));
        };
    }

    /** Returns why a controller cannot serve a request safely; empty if it can. */
    private Optional<Refusal> refusal(ApiMessage request) {
        // Brokers authorize what they forward, so a cluster can have ACLs although its controllers have no authorizer.
        if (!hasAuthorizer && !images.get().access().aclsById().isEmpty())
            return Optional.of(new Refusal(Errors.CLUSTER_AUTHORIZATION_FAILED,
                    "The cluster has ACLs, but this controller has no authorizer.class.name: set it,"
                            + " or use a broker."));
        if (request instanceof DescribeConfigsRequestData configs && !isBounded(configs))
            return Optional.of(new Refusal(Errors.INVALID_REQUEST,
                    "A controller describes up to " + MAX_DESCRIBED + " resources, each once."));
        return Optional.empty();
    }

    private static boolean isBounded(DescribeConfigsRequestData request) {
        return request.resources().size() == request.resources().stream().limit(MAX_DESCRIBED)
                .map(each -> each.resourceType() + " " + each.resourceName()).distinct().count();
    }

    private void refreshRegularly() {
        isRefreshing = true;
        refresh();
        shard().schedule(REFRESH_MS, this::refreshRegularly);
    }

    @SuppressWarnings("ReferenceEquality") // Each change of ACLs creates another image of them.
    private void refresh() {
        shard().requireOwner(this);
        ClusterImage newest = controller.image();
        if (newest.access() != images.get().access())
            authorization.onDelta(ClusterDelta.between(images.get(), newest));
        images.set(newest);
    }

    /** Closes the connections. Called after the controller's port has closed. */
    void close() throws InterruptedException {
        shards.close(REST_MS);
        authentication.close();
    }
}
