package io.tidemark.broker.status;

import io.tidemark.broker.net.ClientNetwork;
import io.tidemark.broker.net.activity.ShardClients;
import io.tidemark.broker.net.activity.TopicUses;
import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationAudit;
import io.tidemark.broker.operation.OperationCall;
import io.tidemark.broker.operation.OperationRule;
import io.tidemark.broker.operation.VisibleStatus;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.rest.client.UserLinks;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metrics.ShardSlices;
import io.tidemark.common.metrics.ValuesUnavailableException;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.status.ClientName;
import io.tidemark.common.status.ClientOrder;
import io.tidemark.common.status.ClientsPart;
import io.tidemark.common.status.ClientsRequest;
import io.tidemark.common.status.ClientsResponse;
import io.tidemark.common.status.ConnectionStatus;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.RefusedRequest;
import io.tidemark.common.status.TopicClient;
import io.tidemark.common.system.BoundedPool;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** Adds this broker's connections, or the clients of a topic, to its status. Reads the shards from a thread of its own. */
public final class ClientsService implements BrokerService {
    private static final int MAX_CLIENTS = 500;
    private static final int MAX_WAITING_REQUESTS = 16;
    private static final int SLICE = 64;

    /** Keeps the first of many. Filled by one shard after the other. */
    private static final class FirstClients<T> {
        private final Queue<T> lastFirst;
        private int count;

        FirstClients(Comparator<T> order) {
            lastFirst = new PriorityQueue<>(order.reversed());
        }

        void add(T client) {
            lastFirst.add(client);
            if (++count > MAX_CLIENTS)
                lastFirst.remove();
        }
    }

    private final BrokerContext broker;
    private final ClientNetwork network;
    private final BoundedPool pool;
    private final long startedMs;

    public ClientsService(BrokerContext broker, ClientNetwork network, FaultHandler faults) {
        this.broker = broker;
        this.network = network;
        pool = new BoundedPool("clients", 1, MAX_WAITING_REQUESTS, faults);
        startedMs = broker.clock().monotonicMs();
    }

    @Override
    public List<NodeOperation<?>> operations() {
        return List.of(new NodeOperation<>(NodeStatusRequest::hasClients, NodeStatusRequest::getClients,
                OperationRule.<ClientsRequest>requiring((request, _) -> requiredRights(request))
                        .showing(ClientsPart.class, ClientsService::visible),
                OperationAudit.none(), call -> {
                    try {
                        pool.execute(() -> list(call));
                    } catch (RejectedExecutionException _) {
                        call.complete(ClientsPart.newBuilder());
                    }
                }));
    }

    /** Names of clients need DescribeConfigs, as they do in quotas. */
    private static List<AccessRight> requiredRights(ClientsRequest request) {
        AccessRight onCluster = AccessRight.onCluster(AclOperation.DESCRIBE);
        AccessRight onQuotas = AccessRight.onCluster(AclOperation.DESCRIBE_CONFIGS);
        return request.getTopic().isEmpty() ? List.of(onCluster, onQuotas) : List.of(onCluster,
                new AccessRight(AclOperation.DESCRIBE, ResourceType.TOPIC, request.getTopic()), onQuotas);
    }

    /** Clients choose their other texts, and could probe for topics if those were withheld. */
    private static ClientsPart visible(VisibleStatus visible, ClientsPart result) {
        if (!result.hasClients())
            return result;
        ClientsPart.Builder rest = result.toBuilder();
        for (ConnectionStatus.Builder each : rest.getClientsBuilder().getConnectionsBuilderList()) {
            RefusedRequest refusal = each.getRefusal();
            if (each.hasRefusal() && !visible.client().may(AclOperation.DESCRIBE,
                    ResourceType.fromCode((byte) refusal.getResourceType()), refusal.getResource()))
                each.getRefusalBuilder().setResource("(withheld)");
        }
        return rest.build();
    }

    private void list(OperationCall<ClientsRequest> call) {
        ClientsRequest request = call.arguments();
        String filter = request.getFilter().toLowerCase(Locale.ROOT);
        ClientsPart.Builder part = ClientsPart.newBuilder();
        try {
            part.setClients(request.getTopic().isEmpty() ? connections(request, filter)
                    : ofTopic(request.getTopic(), filter));
        } catch (InterruptedException | ValuesUnavailableException | RejectedExecutionException _) {
            // The requester reports that this broker's part is missing.
        }
        call.complete(part);
    }

    private ClientsResponse connections(ClientsRequest request, String filter) throws InterruptedException {
        FirstClients<ConnectionStatus> first = new FirstClients<>(ClientOrder.TROUBLED_THEN_BUSIEST);
        for (ShardReplicas each : broker.replicas().shards()) {
            ShardClients clients = network.counters().clientsOf(each.shard());
            ShardSlices.read(each.shard(), SLICE, clients::open, (connection, _) -> {
                ConnectionStatus status = connection.describe();
                boolean isInternal = (connection.isDelegated()
                        && !status.getClient().getClientId().equals(UserLinks.CLIENT_ID))
                        || (isBroker(status) && !ClientOrder.isTroubled(status));
                if ((request.getIncludeInternal() || !isInternal)
                        && (!request.getOnlyTroubled() || ClientOrder.isTroubled(status))
                        && matches(status.getClient(), filter))
                    first.add(status);
            });
            ShardSlices.read(each.shard(), () -> clients.closed(broker.clock().monotonicNanos()),
                    (status, _) -> {
                        if (matches(status.getClient(), filter))
                            first.add(status);
                    });
        }
        return ClientsResponse.newBuilder().addAllConnections(first.lastFirst).setCount(first.count)
                .addAllFailed(network.refusals().recent()
                        .filter(each -> hasPart(filter, each.getAddress(), each.getReason())).toList())
                .build();
    }

    private ClientsResponse ofTopic(String name, String filter) throws InterruptedException {
        TopicImage topic = broker.images().get().topics().topic(name);
        if (topic == null)
            return ClientsResponse.getDefaultInstance();
        FirstClients<TopicClient> first = new FirstClients<>(ClientOrder.LATEST);
        long rememberedMs = broker.clock().monotonicMs() - startedMs;
        for (ShardReplicas each : broker.replicas().shards()) {
            TopicUses uses = network.counters().clientsOf(each.shard()).uses();
            ShardSlices.read(each.shard(), uses::clients,
                    (client, _) -> client.describe(topic, broker.clock().monotonicNanos())
                            .filter(use -> matches(use.getClient(), filter)).forEach(first::add));
            rememberedMs = Math.min(rememberedMs, uses.rememberedMs(broker.clock().monotonicNanos()));
        }
        return ClientsResponse.newBuilder().addAllTopicClients(first.lastFirst).setCount(first.count)
                .setRememberedMs(rememberedMs).build();
    }

    private boolean isBroker(ConnectionStatus connection) {
        return connection.getListener().equals(broker.config().listeners().interBroker())
                && connection.getClient().getClientId().equals(BrokerLink.CLIENT_ID);
    }

    private static boolean matches(ClientName client, String filter) {
        return hasPart(filter, client.getUser(), client.getAddress(), client.getClientId(),
                client.getSoftware());
    }

    private static boolean hasPart(String part, String... texts) {
        return part.isEmpty()
                || Stream.of(texts).anyMatch(each -> each.toLowerCase(Locale.ROOT).contains(part));
    }

    @Override
    public void close() throws InterruptedException {
        pool.close(0);
    }
}
