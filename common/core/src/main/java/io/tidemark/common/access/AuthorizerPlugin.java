package io.tidemark.common.access;

import io.tidemark.common.config.Listeners;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.PluginLoader;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.plugin.PluginPool;
import io.tidemark.common.port.Shard;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;

/**
 * An authorizer that is a plug-in. It may block, so the rules that need its answers move to its threads: it answers
 * within {@link #evaluate}, for the request that is given there, and denies everything elsewhere. No answer outlives its
 * evaluation. Safe on any thread.
 */
public final class AuthorizerPlugin implements io.tidemark.common.access.Authorizer, AutoCloseable {
    private static final ScopedValue<RuleEvaluation> CURRENT = ScopedValue.newInstance();

    /** A use of the plug-in other than a question, such as a change of its ACLs. */
    public interface AuthorizerCall<T> {
        T apply(Authorizer plugin) throws Exception;
    }

    private record ServerInfo(ClusterResource clusterResource, int brokerId, Collection<Endpoint> endpoints,
            Endpoint interBrokerEndpoint,
            Collection<String> earlyStartListeners) implements AuthorizerServerInfo {}

    private final Authorizer plugin;
    private final PluginPool pool;
    private final Listeners listeners;

    private AuthorizerPlugin(Authorizer plugin, PluginPool pool, Listeners listeners) {
        this.plugin = plugin;
        this.pool = pool;
        this.listeners = listeners;
    }

    /**
     * Starts the plug-in of a broker or a controller, if the file names one. A broker's is ready when this returns; a
     * controller's listeners start early, as in Kafka.
     *
     * @param clusterId empty while a new controller does not know it
     */
    public static Optional<AuthorizerPlugin> start(PluginLoader loader, NodeConfig.Role role,
            String clusterId)
            throws IOException {
        ConfigKey<String> key = SecurityKeys.AUTHORIZER_CLASS_NAME;
        String className = loader.config().get(key);
        if (!SecurityKeys.isAuthorizerPlugin(className))
            return Optional.empty();
        PluginPool pool = loader.newPool("authorizer", PluginLoader.REQUEST_THREADS);
        Authorizer plugin = loader.create(pool, key, className, Authorizer.class);
        return Optional.of(loader.setUp(pool, key, className, () -> {
            for (CompletionStage<Void> ready : plugin.start(serverInfo(loader.config(), role, clusterId))
                    .values()) {
                if (role == NodeConfig.Role.BROKER || ready.toCompletableFuture().isDone())
                    ready.toCompletableFuture().get();
            }
            return new AuthorizerPlugin(plugin, pool, loader.config().listeners());
        }));
    }

    private static ServerInfo serverInfo(NodeConfig config, NodeConfig.Role role, String clusterId) {
        Listeners listeners = config.listeners();
        List<Endpoint> endpoints = (role == NodeConfig.Role.BROKER ? listeners.ofClients()
                : listeners.ofControllers())
                .stream().map(each -> new Endpoint(each.name(), each.protocol(), each.host(), each.port()))
                .toList();
        Endpoint interBroker = endpoints.stream()
                .filter(each -> each.listener().equals(listeners.interBroker()))
                .findFirst().orElse(endpoints.getFirst());
        return new ServerInfo(new ClusterResource(clusterId), config.nodeId(), endpoints, interBroker,
                listeners.controllerNames());
    }

    /** Describes a request with the class that Kafka uses, since some plug-ins cast to it. */
    public RequestContext context(RequestHeader header, String listener, KafkaPrincipal principal,
            InetAddress host) {
        return new RequestContext(header, "", host, principal, new ListenerName(listener),
                listeners.find(listener).orElseThrow().protocol(), ClientInformation.EMPTY, false);
    }

    /**
     * Evaluates a rule on a thread of the plug-in.
     *
     * @param then runs on the shard, and gets nothing if the plug-in has failed. The rule does not run from then on, so
     *            the request that it reads may be released
     */
    public <T> void evaluate(Shard shard, RequestContext request, Supplier<T> rule,
            Consumer<Optional<T>> then) {
        RuleEvaluation evaluation = new RuleEvaluation(plugin, request);
        call(shard, request, _ -> ScopedValue.where(CURRENT, evaluation).call(() -> evaluation.run(rule)),
                result -> evaluation.end(shard, () -> then.accept(result)));
    }

    /** Calls the plug-in for a request, as {@link PluginPool#callFor} does. */
    public <T> void call(Shard shard, RequestContext request, AuthorizerCall<T> call,
            Consumer<Optional<T>> then) {
        pool.callFor(request.principal().getName(), shard, () -> call.apply(plugin), then);
    }

    @Override
    public boolean isAllowed(KafkaPrincipal principal, InetAddress host, AclOperation operation,
            ResourceType type,
            String name) {
        return CURRENT.isBound() && CURRENT.get().isAllowed(new AccessRight(operation, type, name));
    }

    @Override
    public boolean isAllowedOnAny(KafkaPrincipal principal, InetAddress host, AclOperation operation,
            ResourceType type) {
        return CURRENT.isBound() && CURRENT.get().isAllowedOnAny(operation, type);
    }

    @Override
    public void close() {
        pool.close(plugin);
    }
}
