package io.tidemark.common.admin.cluster;

import com.google.protobuf.Message;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.status.CallPart;
import io.tidemark.common.status.NodeCall;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.StatusParts;
import io.tidemark.common.system.SystemClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedEndpointTypeException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.IncrementalAlterConfigsRequest;
import org.apache.kafka.common.requests.IncrementalAlterConfigsResponse;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Creates Kafka clients for one cluster, and waits for their results. Safe on any thread, except {@link #close}. */
public final class ClusterClient implements AutoCloseable {
    /** Follows the message of a change whose outcome is unknown. */
    public static final String MAY_HAVE_ACTED = "The change may have taken effect, or may still; check that before you repeat it";

    /** How long the admin client waits for a response. */
    private static final int RESPONSE_TIMEOUT_MS = 15_000;

    /** How long a command that only reads waits for a result before it considers that the controllers may be gone. */
    private static final int READ_PATIENCE_MS = 3_000;

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final Map<String, Object> settings;
    private final String servers;
    private final ClientTransport transport;
    private final Admin admin;
    private final RequestedRight requested;
    private final SentChanges changes;
    private final WrongPortWatch ports;
    private volatile @Nullable MetadataFreshness freshness;

    /** What a command connects for, which decides how its admin client treats a node that is slow to respond. */
    public enum ClientPurpose {
        /** A request without a response is soon sent again, possibly to another node. */
        GENERAL,

        /** As {@link #GENERAL}, but the client begins at a {@link ResponsiveServer}. */
        DIAGNOSIS,

        /**
         * A request has most of the time of its operation: the cluster would take a second one for a new change, and
         * might refuse it because the first has succeeded. That leaves little time for a bootstrap server that hangs,
         * so the client begins at a {@link ResponsiveServer}.
         */
        CHANGE
    }

    private ClusterClient(Map<String, Object> settings, String servers, ClientTransport transport,
            Admin admin,
            RequestedRight requested, SentChanges changes) {
        this.settings = settings;
        this.servers = servers;
        this.transport = transport;
        this.admin = admin;
        this.requested = requested;
        this.changes = changes;
        ports = new WrongPortWatch(servers, settings, !(transport instanceof SocketTransport));
    }

    /** Connects to a cluster; the settings are those of Kafka's clients, with bootstrap servers or controllers. */
    public static ClusterClient connect(Map<String, Object> settings) throws CommandException {
        return connect(settings, ClientPurpose.GENERAL);
    }

    public static ClusterClient connect(Map<String, Object> settings, ClientPurpose purpose)
            throws CommandException {
        String servers = String.valueOf(settings.getOrDefault(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG,
                settings.get(AdminClientConfig.BOOTSTRAP_CONTROLLERS_CONFIG)));
        ReachabilityCheck.check(servers);
        NoManagementBeans.install();
        Map<String, Object> forAdmin = ClientTimeouts.forAdmin(Map.of( //
                AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, RESPONSE_TIMEOUT_MS,
                AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, RESPONSE_TIMEOUT_MS / 3,
                AdminClientConfig.ENABLE_METRICS_PUSH_CONFIG, false), settings);
        if (purpose == ClientPurpose.CHANGE)
            forAdmin.putAll(ClientTimeouts.forChange(forAdmin, settings));
        try {
            // Even a single server tells the admin client of all brokers, of which it would choose any.
            Optional<Node> first = purpose == ClientPurpose.DIAGNOSIS
                    || (purpose == ClientPurpose.CHANGE && servers.contains(","))
                            ? responsive(servers, settings) : Optional.empty();
            first.ifPresent(each -> forAdmin.replace(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG,
                    Utils.formatAddress(each.host(), each.port())));
            RequestedRight requested = new RequestedRight();
            SentChanges changes = new SentChanges(SystemClock.INSTANCE, ClientTimeouts.requestMs(forAdmin));
            Admin admin = requested.noting(Admin.create(forAdmin), changes);
            if (forAdmin.containsKey(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG))
                first.ifPresent(each -> ResponsiveServer.connect(admin, each));
            return new ClusterClient(settings, servers, new SocketTransport(), admin, requested, changes);
        } catch (KafkaException e) {
            throw ClientErrors.toCommandException(servers, settings, e);
        }
    }

    private static Optional<Node> responsive(String servers, Map<String, Object> settings)
            throws CommandException {
        AdminClientConfig config = new AdminClientConfig(settings);
        List<Node> nodes = ReachabilityCheck.addresses(servers).stream()
                .map(each -> new Node(-1, each.getHostString(), each.getPort())).toList();
        try {
            return ResponsiveServer.among(nodes,
                    each -> new NodeStatusExchange(new SocketTransport(), config, PROBE_TIMEOUT)
                            .ask(each, NodeStatusRequest.getDefaultInstance()));
        } catch (InterruptedException e) {
            throw CommandException.interrupted(e);
        }
    }

    /** Returns a client on connections that the caller provides. */
    public static ClusterClient over(ClientTransport transport, Admin admin, Map<String, Object> settings) {
        return new ClusterClient(settings,
                String.valueOf(settings.get(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG)), transport, admin,
                new RequestedRight(), new SentChanges(SystemClock.INSTANCE, Long.MAX_VALUE));
    }

    /** Returns the client for the next request. */
    public Admin admin() {
        requested.note(AclOperation.DESCRIBE, List::of);
        return admin;
    }

    /** Connects the admin client to a broker that responds, so that it does not try one that hangs. */
    public void prefer(Node broker) {
        ResponsiveServer.connect(admin, broker);
    }

    /** Whether the client is connected to controllers instead of brokers. */
    public boolean usesControllers() {
        return !settings.containsKey(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG);
    }

    /** Returns a setting of the operator for Kafka's clients; null if there is none. */
    public @Nullable String setting(String name) {
        Object value = settings.get(name);
        return value == null ? null : value.toString();
    }

    /**
     * Creates a producer of bytes.
     *
     * @param fixed settings that the operator's file cannot override
     * @param defaults settings that it can override
     */
    public Producer<byte[], byte[]> producer(Map<String, Object> fixed, Map<String, Object> defaults)
            throws CommandException {
        requested.noteClient(AclOperation.WRITE);
        if (fixed.get(ProducerConfig.TRANSACTIONAL_ID_CONFIG) instanceof String id) {
            requested.noteTransactionalId(id);
            changes.noteWrites();
        }
        try {
            return transport.producer(ClientTimeouts.forProducer(defaults, settings(fixed, Map.of())));
        } catch (KafkaException e) {
            throw failure(e);
        }
    }

    /** Creates a consumer of bytes, with the same parameters as {@link #producer}. */
    public Consumer<byte[], byte[]> consumer(Map<String, Object> fixed, Map<String, Object> defaults)
            throws CommandException {
        requested.noteClient(AclOperation.READ);
        try {
            return transport.consumer(settings(fixed, defaults));
        } catch (KafkaException e) {
            throw failure(e);
        }
    }

    /** Creates a member of a share group that reads bytes. */
    public ShareConsumer<byte[], byte[]> shareConsumer(Map<String, Object> fixed) throws CommandException {
        requested.noteClient(AclOperation.READ);
        try {
            return transport.shareConsumer(settings(fixed, Map.of()));
        } catch (KafkaException e) {
            throw failure(e);
        }
    }

    /** Creates a client that asks nodes for their status, with the settings of this cluster. */
    public NodeStatusClient nodeStatusClient() {
        return new NodeStatusClient(transport, settings);
    }

    /**
     * Starts to check whether the cluster's metadata is current, for a command that only reads. The command goes on with
     * its own requests; {@link #await} gives up early if the check fails.
     */
    public MetadataFreshness checkFreshness() throws CommandException {
        MetadataFreshness started = MetadataFreshness.start(transport, settings,
                ReachabilityCheck.addresses(servers));
        freshness = started;
        return started;
    }

    private Map<String, Object> settings(Map<String, Object> fixed, Map<String, Object> defaults) {
        Map<String, Object> all = new HashMap<>(defaults);
        all.put(CommonClientConfigs.ENABLE_METRICS_PUSH_CONFIG, false);
        all.putAll(settings);
        all.putAll(fixed);
        return all;
    }

    /** Waits for a result. */
    public <T> T await(KafkaFuture<T> future) throws CommandException {
        try {
            ports.awaitFirst(future);
            MetadataFreshness started = freshness;
            return started == null ? future.get() : getUnlessOld(future, started);
        } catch (ExecutionException e) {
            throw failure(e.getCause() == null ? e : e.getCause());
        } catch (InterruptedException e) {
            throw CommandException.interrupted(e);
        }
    }

    /** As {@link #await}, but returns nothing if the request fails with the expected error. */
    public <T> Optional<T> awaitUnless(Class<? extends KafkaException> expected, KafkaFuture<T> future)
            throws CommandException {
        try {
            return Optional.of(await(future));
        } catch (CommandException e) {
            if (expected.isInstance(e.getCause()))
                return Optional.empty();
            throw e;
        }
    }

    /** Waits for a change, and accepts the error that says that it is already made. */
    public void awaitDoneOr(Class<? extends KafkaException> alreadyMade, KafkaFuture<Void> change)
            throws CommandException {
        try {
            await(change);
        } catch (CommandException e) {
            if (!alreadyMade.isInstance(e.getCause()))
                throw e;
        }
    }

    /** Describes those of the topics that exist, by their names. */
    public Map<String, TopicDescription> existingTopics(Collection<String> names,
            @Nullable Integer timeoutMs) throws CommandException {
        Map<String, TopicDescription> topics = new LinkedHashMap<>();
        for (KafkaFuture<TopicDescription> each : admin()
                .describeTopics(names, new DescribeTopicsOptions().timeoutMs(timeoutMs)).topicNameValues()
                .values())
            awaitUnless(UnknownTopicOrPartitionException.class, each)
                    .ifPresent(topic -> topics.put(topic.name(), topic));
        return topics;
    }

    /** Waits for a result, but not for brokers that are down if no controller can replace them. */
    private static <T> T getUnlessOld(KafkaFuture<T> future, MetadataFreshness freshness)
            throws CommandException, ExecutionException, InterruptedException {
        try {
            return future.get(READ_PATIENCE_MS, TimeUnit.MILLISECONDS);
        } catch (java.util.concurrent.TimeoutException e) {
            freshness.requireForAnswer();
            return future.get();
        }
    }

    /** Converts a client's exception to one with a message for the operator, which says if the outcome is unknown. */
    public CommandException failure(Throwable cause) {
        Optional<String> doubt = changes.doubt(cause);
        CommandException failure = explain(cause);
        return doubt.map(each -> new CommandException(failure.getMessage() + ". " + each, failure.getCause()))
                .orElse(failure);
    }

    private CommandException explain(Throwable cause) {
        if (cause instanceof UnsupportedEndpointTypeException)
            return new CommandException("Controllers do not serve this request: use --bootstrap-server",
                    cause);
        Optional<String> wrongPort = ports.explain(cause);
        if (wrongPort.isPresent())
            return new CommandException(wrongPort.get());
        if (cause instanceof TimeoutException && !usesControllers()) {
            try {
                checkFreshness().requireForAnswer();
            } catch (CommandException withoutControllers) {
                return new CommandException(String.valueOf(withoutControllers.getMessage()), cause);
            }
        }
        AuthorizationException refused = ClientErrors.refusal(cause);
        // The missing right may be the one to find the controllers, which only their response names.
        if (refused != null && usesControllers())
            return new CommandException(String.valueOf(refused.getMessage()), cause);
        return refused == null ? ClientErrors.toCommandException(servers, settings, cause)
                : new CommandException(requested.missing(refused, transport.principal(settings)), cause);
    }

    /** Describes a topic, which must exist; it is not created automatically. */
    public TopicDescription topic(String name) throws CommandException {
        return topic(name, AclOperation.DESCRIBE);
    }

    /**
     * Describes a topic, which must exist.
     *
     * @param purpose what the command does with the topic afterwards. An error names this right, and not only the one
     *     to describe the topic, which it includes.
     */
    public TopicDescription topic(String name, AclOperation purpose) throws CommandException {
        return findTopic(name, purpose).orElseThrow(() -> MissingTopic.lookUp(this, name).failure());
    }

    /** As {@link #topic(String, AclOperation)}, but returns nothing if the topic does not exist. */
    public Optional<TopicDescription> findTopic(String name, AclOperation purpose) throws CommandException {
        KafkaFuture<Map<String, TopicDescription>> described = admin.describeTopics(List.of(name))
                .allTopicNames();
        requested.note(purpose, () -> List.of(name));
        return awaitUnless(UnknownTopicOrPartitionException.class, described)
                .map(each -> each.values().iterator().next());
    }

    /** Returns the failure of a command that has not found a topic, and has no use for a new one. */
    public CommandException missingTopic(String name) {
        return MissingTopic.lookUp(this, name).failure("'tidemark topics list' lists them");
    }

    /** Returns the running brokers. */
    public Collection<Node> brokers() throws CommandException {
        return await(admin().describeCluster().nodes());
    }

    public String clusterId() throws CommandException {
        return await(admin().describeCluster().clusterId());
    }

    public Set<String> topicNames(boolean withInternal) throws CommandException {
        return await(admin().listTopics(new ListTopicsOptions().listInternal(withInternal)).names());
    }

    /** Describes topics, all of which must exist. */
    public Collection<TopicDescription> topics(Collection<String> names) throws CommandException {
        return await(admin().describeTopics(names).allTopicNames()).values();
    }

    public Config config(ConfigResource.Type type, String name) throws CommandException {
        return await(admin().describeConfigs(List.of(new ConfigResource(type, name))).all()).values()
                .iterator().next();
    }

    /**
     * Changes configs of a resource: all of them, or none.
     *
     * @param validateOnly whether the cluster only checks the change
     */
    public void alterConfigs(ConfigResource resource, Map<String, String> set, Collection<String> deleted,
            boolean validateOnly) throws CommandException {
        await(admin().incrementalAlterConfigs(Map.of(resource, configOperations(set, deleted)),
                new AlterConfigsOptions().validateOnly(validateOnly)).all());
    }

    public static Collection<AlterConfigOp> configOperations(Map<String, String> set,
            Collection<String> deleted) {
        List<AlterConfigOp> steps = new ArrayList<>();
        set.forEach((key, value) -> steps.add(new AlterConfigOp(new ConfigEntry(key, value), OpType.SET)));
        deleted.forEach(key -> steps.add(new AlterConfigOp(new ConfigEntry(key, ""), OpType.DELETE)));
        return steps;
    }

    /** Sends a request to a given broker, once. */
    public AbstractResponse send(Node node, AbstractRequest request) throws CommandException {
        return send(node, request, Duration.ofMillis(RESPONSE_TIMEOUT_MS));
    }

    AbstractResponse send(Node node, AbstractRequest request, Duration timeout) throws CommandException {
        return new NodeStatusExchange(transport, new AdminClientConfig(settings), timeout).send(node,
                request);
    }

    /**
     * Sends a call that changes nothing to the running brokers in turn, until one responds.
     *
     * @return nothing if that broker does not know the call
     */
    public <Q extends Message, R extends Message> Optional<R> call(NodeCall<Q, R> call, Q arguments)
            throws CommandException {
        return askAnyBroker(call.request(arguments))
                .flatMap(parts -> call.resultIn(parts.get(CallPart.class)));
    }

    /** Returns whether the brokers are Tidemark's, as opposed to Apache Kafka's. */
    public boolean isTidemark() throws CommandException {
        return askAnyBroker(NodeStatusRequest.getDefaultInstance()).isPresent();
    }

    private Optional<StatusParts> askAnyBroker(NodeStatusRequest request) throws CommandException {
        String silence = "No broker is running";
        for (Node broker : brokers()) {
            switch (Objects.requireNonNull(
                    nodeStatusClient().ask(List.of(broker), request, PROBE_TIMEOUT).get(broker))) {
                case NodeStatusResult.Answered answered -> {
                    return Optional.of(answered.parts());
                }
                case NodeStatusResult.NotSupported _ -> {
                    return Optional.empty();
                }
                case NodeStatusResult.NotAnswered none ->
                    silence = "Broker " + broker.id() + " has not answered: " + none.detail();
            }
        }
        throw new CommandException(silence, new TimeoutException(silence));
    }

    /** Returns the principal that follows from the client's settings; empty if only the cluster knows it. */
    public Optional<String> configuredPrincipal() {
        return Optional.of(transport.principal(settings))
                .filter(each -> each.startsWith(KafkaPrincipal.USER_TYPE + ":"));
    }

    /** Changes a config through a given broker. The admin client can only change that of a broker that is running. */
    public void alterConfig(Node through, ConfigResource resource, AlterConfigOp change)
            throws CommandException {
        requested.note(AclOperation.ALTER_CONFIGS, List::of);
        changes.noteChange();
        AbstractResponse response;
        try {
            response = send(through, new IncrementalAlterConfigsRequest.Builder(List.of(resource),
                    Map.of(resource, List.of(change)), false).build());
        } catch (CommandException e) {
            throw new CommandException(e.getMessage() + ". " + MAY_HAVE_ACTED, e.getCause());
        }
        for (var each : ((IncrementalAlterConfigsResponse) response).data().responses()) {
            if (each.errorCode() != Errors.NONE.code())
                throw failure(Errors.forCode(each.errorCode()).exception(each.errorMessage()));
        }
    }

    public Collection<AclBinding> acls(ResourcePatternFilter resources) throws CommandException {
        return await(admin().describeAcls(new AclBindingFilter(resources, AccessControlEntryFilter.ANY))
                .values());
    }

    @Override
    public void close() {
        admin.close(CLOSE_TIMEOUT);
    }
}
