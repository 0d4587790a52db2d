package io.tidemark.broker.mirror.sync;

import io.tidemark.broker.mirror.client.SourceAddress;
import io.tidemark.broker.mirror.client.SourceApi;
import io.tidemark.broker.mirror.client.SourceBroker;
import io.tidemark.broker.mirror.port.ResultWaiter;
import io.tidemark.broker.mirror.port.SourceConnector;
import io.tidemark.broker.mirror.port.SyncFailure;
import io.tidemark.common.id.RedriveGroup;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.port.Shard;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Sends admin requests to the brokers of a source, without retries. Kafka's Admin client cannot run in a node: it
 * allocates the length that a response claims, so a web server on the source's port would exhaust the heap. Blocks; owned
 * by one thread, except for {@link #close}.
 */
final class SourceAdmin implements AutoCloseable {
    /** How long a broker may be silent while requests are waiting. */
    private static final int TIMEOUT_MS = 20_000;

    /** How many brokers are tried after the mirror's own addresses; each may cost a timeout. */
    private static final int MAX_FALLBACKS = 3;

    /** Metadata has the rights on the cluster up to version 10; OffsetFetch tells unstable offsets from 7 on. */
    private static final Map<ApiKeys, SourceApi> APIS = Stream.of(
            new SourceApi(ApiKeys.METADATA, 4, 10),
            new SourceApi(ApiKeys.FETCH, 4, 12),
            new SourceApi(ApiKeys.LIST_OFFSETS, 2, 6),
            new SourceApi(ApiKeys.OFFSET_FOR_LEADER_EPOCH, 3, 4),
            new SourceApi(ApiKeys.LIST_GROUPS, 0, 4),
            new SourceApi(ApiKeys.OFFSET_FETCH, 2, 7),
            new SourceApi(ApiKeys.DESCRIBE_CONFIGS, 1, 4),
            new SourceApi(ApiKeys.DESCRIBE_ACLS, 1, 3),
            new SourceApi(ApiKeys.DESCRIBE_CLIENT_QUOTAS, 0, 1),
            new SourceApi(ApiKeys.DESCRIBE_LOG_DIRS, 1, 4),
            new SourceApi(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, 0, 0),
            new SourceApi(ApiKeys.DESCRIBE_DELEGATION_TOKEN, 1, 3),
            new SourceApi(ApiKeys.LIST_CONFIG_RESOURCES, 1, 1),
            new SourceApi(ApiKeys.DESCRIBE_PRODUCERS, 0, 0),
            new SourceApi(ApiKeys.LIST_TRANSACTIONS, 0, 0),
            new SourceApi(ApiKeys.DESCRIBE_TRANSACTIONS, 0, 0))
            .collect(Collectors.toMap(SourceApi::key, api -> api));

    /** A broker that has the source's cluster id. Callers bound its queue by awaiting their responses. */
    record Broker(SourceBroker connection, Shard shard, ResultWaiter waiter) {
        /** Returns the newest version that both sides have; -1 if there is none. */
        short version(ApiKeys key) {
            return connection.version(Objects.requireNonNull(APIS.get(key)));
        }

        boolean supports(ApiKeys key) {
            return version(key) >= 0;
        }

        /** @param reader runs on the shard, while the records of the response are valid */
        <T> CompletableFuture<T> send(ApiMessage request, Function<ApiMessage, T> reader) {
            ApiKeys key = ApiKeys.forId(request.apiKey());
            if (!supports(key))
                throw new SyncFailure("The source does not support the request " + key.name + ".");
            SourceApi api = Objects.requireNonNull(APIS.get(key));
            CompletableFuture<T> result = new CompletableFuture<>();
            shard.execute(() -> connection.send(api, request, response -> {
                try {
                    result.complete(reader.apply(response));
                } catch (RuntimeException senselessResponse) {
                    result.completeExceptionally(senselessResponse);
                }
            }, problem -> result.completeExceptionally(new SyncFailure(problem + "."))));
            return result;
        }

        <R> R call(ApiMessage request, Class<R> response) {
            return waiter.await(send(request, response::cast));
        }

        /** Includes the progress of redrives, if the version has tagged fields to ask for it. */
        List<ListedGroup> listGroups() {
            ListGroupsRequestData request = new ListGroupsRequestData();
            if (supports(ApiKeys.LIST_GROUPS)
                    && ApiKeys.LIST_GROUPS.requestHeaderVersion(version(ApiKeys.LIST_GROUPS)) > 1)
                request.unknownTaggedFields().add(new RawTaggedField(RedriveGroup.LIST_TAG, new byte[0]));
            ListGroupsResponseData listed = call(request, ListGroupsResponseData.class);
            SyncFailure.requireSuccess(listed.errorCode(), "groups", "Describe");
            return listed.groups();
        }

        /** Returns none if the source lacks the request. */
        List<String> listTransactionalIds(ListTransactionsRequestData request) {
            if (!supports(ApiKeys.LIST_TRANSACTIONS))
                return List.of();
            ListTransactionsResponseData listed = call(request, ListTransactionsResponseData.class);
            SyncFailure.requireSuccess(listed.errorCode(), "transactions", "Describe");
            return listed.transactionStates().stream().map(state -> state.transactionalId()).toList();
        }
    }

    private final Shard shard;
    private final SourceConnector connector;
    private final ResultWaiter waiter;
    private final MirrorChanged mirror;
    private final Map<Node, SourceBroker> connections = new ConcurrentHashMap<>();
    private final Map<Node, Broker> verified = new HashMap<>();
    private final Map<Integer, Node> advertised = new TreeMap<>();
    private @Nullable Node contact;
    private String clusterId;
    private volatile boolean isClosed;

    SourceAdmin(Shard shard, SourceConnector connector, ResultWaiter waiter, MirrorChanged mirror) {
        this.shard = shard;
        this.connector = connector;
        this.waiter = waiter;
        this.mirror = mirror;
        clusterId = mirror.getSourceClusterId();
    }

    MirrorChanged mirror() {
        return mirror;
    }

    <T> T await(CompletableFuture<T> result) {
        return waiter.await(result);
    }

    /** Reads one topic and all brokers. A topic that the source does not show has no partitions. */
    MetadataResponseTopic topic(String name) {
        MetadataResponseData metadata = withBrokers(metadata(anyBroker(),
                new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName(name)))));
        return Objects.requireNonNullElseGet(metadata.topics().find(name),
                () -> new MetadataResponseTopic().setName(name));
    }

    /** Reads all topics and brokers, and verifies the cluster id. */
    MetadataResponseData metadata(boolean withTopicRights) {
        Broker broker = anyBroker();
        boolean hasRights = broker.version(ApiKeys.METADATA) >= 8;
        return withBrokers(metadata(broker, new MetadataRequestData().setTopics(null)
                .setIncludeClusterAuthorizedOperations(hasRights)
                .setIncludeTopicAuthorizedOperations(hasRights && withTopicRights)));
    }

    private MetadataResponseData withBrokers(MetadataResponseData metadata) {
        advertised.clear();
        metadata.brokers().forEach(
                each -> advertised.put(each.nodeId(), new Node(each.nodeId(), each.host(), each.port())));
        for (Node each : connections.keySet()) {
            if (!each.equals(contact) && !each.equals(advertised.get(each.id())))
                disconnect(each);
        }
        if (advertised.isEmpty())
            throw new SyncFailure("The source has no active broker.");
        return metadata;
    }

    MetadataResponseData metadata(Broker broker, MetadataRequestData request) {
        MetadataResponseData metadata = broker.call(request.setAllowAutoTopicCreation(false),
                MetadataResponseData.class);
        String found = Objects.requireNonNullElse(metadata.clusterId(), "");
        if (!clusterId.isEmpty() && !clusterId.equals(found))
            throw new SyncFailure(
                    "An address of the source leads to the cluster " + found + ", not to " + clusterId
                            + ": check the mirror's addresses and the source's advertised.listeners.");
        clusterId = found;
        return metadata;
    }

    /** Returns the same broker while it responds, since the defaults of configs may differ between brokers. */
    Broker anyBroker() {
        if (contact != null && isConnected(contact))
            return connect(contact);
        List<Node> candidates = Stream
                .concat(mirror.getBootstrapServersList().stream().map(SourceAdmin::parse),
                        advertised.values().stream().limit(MAX_FALLBACKS))
                .sorted(Comparator.comparing(each -> !isConnected(each))).toList();
        List<SyncFailure> failures = new ArrayList<>();
        for (Node each : candidates) {
            try {
                contact = each;
                return connect(each);
            } catch (SyncFailure e) {
                failures.add(e);
            }
        }
        throw failures.isEmpty() ? new SyncFailure("The mirror has no address of its source.")
                : failures.getFirst();
    }

    private static Node parse(String address) {
        if (Utils.getHost(address) == null)
            throw new SyncFailure("The address " + address + " is not of the form HOST:PORT.");
        return new Node(-1, Utils.getHost(address), Utils.getPort(address));
    }

    List<Integer> brokerIds() {
        return List.copyOf(advertised.keySet());
    }

    Broker broker(int id) {
        Node node = advertised.get(id);
        if (node == null)
            throw new SyncFailure("Broker " + id + " of the source is not active.");
        return connect(node);
    }

    private boolean isConnected(Node node) {
        Broker known = verified.get(node);
        return known != null && known.connection().isOpen();
    }

    private Broker connect(Node node) {
        if (!isConnected(node))
            disconnect(node);
        return verified.computeIfAbsent(node, this::open);
    }

    private Broker open(Node node) {
        SourceAddress address = new SourceAddress(node.host(), node.port());
        if (!address.isValid())
            throw new SyncFailure("The source's address " + address + " has no valid host and port.");
        SourceBroker connection = new SourceBroker(shard, address, TIMEOUT_MS);
        CompletableFuture<Broker> ready = new CompletableFuture<>();
        shard.execute(() -> connection.connect(connector, mirror,
                () -> ready.complete(new Broker(connection, shard, waiter)),
                problem -> ready.completeExceptionally(new SyncFailure(problem + "."))));
        connections.put(node, connection);
        if (isClosed)
            abort(connection);
        Broker broker = waiter.await(ready);
        metadata(broker, new MetadataRequestData());
        return broker;
    }

    private void disconnect(Node node) {
        verified.remove(node);
        Optional.ofNullable(connections.remove(node)).ifPresent(this::abort);
    }

    private void abort(SourceBroker connection) {
        shard.dispatch(() -> connection.abort("the mirror was changed, or the node is stopping"), () -> {});
    }

    /** Closes the connections until they are needed again. */
    void disconnect() {
        connections.keySet().forEach(this::disconnect);
    }

    /** Makes pending and later requests fail. Safe on any thread. */
    @Override
    public void close() {
        isClosed = true;
        connections.values().forEach(this::abort);
    }
}
