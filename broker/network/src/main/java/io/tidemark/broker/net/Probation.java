package io.tidemark.broker.net;

import io.netty.util.AttributeKey;
import io.tidemark.broker.net.admission.ConnectionReserve;
import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.NodeCall;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.wire.DecodedRequest;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Passes on the requests of one connection of the {@link ConnectionReserve}: those of brokers and of
 * {@code tidemark cluster status}. Any other request closes it, and so does the end of its time unless it has proved to
 * be a broker's. Owned by the connection's shard.
 *
 * <p>A client id proves nothing, but it lets ordinary clients be refused at their first request. A producer that got
 * responses to ApiVersions and Metadata would send records, and with acks=0 lose them.
 */
public final class Probation implements RequestListener, ConnectionReserve.Occupant {
    private static final AttributeKey<Probation> KEY = AttributeKey.valueOf(Probation.class.getName());
    /** The default id of Kafka's admin client, and that of the command's own connections. */
    private static final Pattern STATUS_CLIENT_ID = Pattern
            .compile("adminclient-\\d+|" + NodeStatusApi.CLIENT_ID);
    private static final Set<ApiKeys> STATUS_KEYS = Set.of(ApiKeys.API_VERSIONS, ApiKeys.METADATA,
            ApiKeys.DESCRIBE_CLUSTER, ApiKeys.DESCRIBE_QUORUM, ApiKeys.DESCRIBE_LOG_DIRS,
            ApiKeys.DESCRIBE_TOPIC_PARTITIONS, ApiKeys.DESCRIBE_CONFIGS,
            ApiKeys.LIST_PARTITION_REASSIGNMENTS);

    private final ConnectionReserve reserve;
    private final RequestListener node;
    private @Nullable ClientConnection guarded;
    private Shard.@Nullable Timer timeout;
    private boolean isKept;

    Probation(ConnectionReserve reserve, RequestListener node) {
        this.reserve = reserve;
        this.node = node;
    }

    /** Called once, before the connection is read. */
    void start(ClientConnection connection) {
        guarded = connection;
        connection.attribute(KEY).set(this);
        timeout = connection.shard().schedule(reserve.probationMs(), () -> close("it is not a broker's"));
        reserve.enter(this);
    }

    /**
     * Keeps or closes a connection on probation, once its claim to be a broker's has been checked. Does nothing to other
     * connections. Returns whether the request may be served.
     */
    public static boolean settle(ClientConnection connection) {
        Probation probation = connection.attribute(KEY).get();
        if (probation == null || probation.isKept)
            return true;
        Objects.requireNonNull(probation.timeout).cancel();
        probation.isKept = connection.isBroker() && probation.reserve.tryKeep(probation);
        if (!probation.isKept)
            probation.close(connection.isBroker() ? "the reserve is full" : "it lacks a broker's rights");
        return probation.isKept;
    }

    @Override
    public void onRequest(ClientConnection connection, DecodedRequest.Request request,
            Responder<ApiMessage> responder) {
        if (isKept || admits(request.apiKey(), Objects.requireNonNullElse(request.header().clientId(), "")))
            node.onRequest(connection, request, responder);
        else
            refuse(responder);
    }

    private static boolean admits(ApiKeys key, String clientId) {
        // Kafka's admin client sends no id before it has logged in.
        if (clientId.isEmpty())
            return key == ApiKeys.API_VERSIONS;
        return clientId.equals(BrokerLink.CLIENT_ID)
                || (STATUS_KEYS.contains(key) && STATUS_CLIENT_ID.matcher(clientId).matches());
    }

    @Override
    public void onNodeStatus(ClientConnection connection, NodeStatusRequest request,
            Responder<ApiMessage> responder) {
        if (isKept || isOfClusterStatus(request))
            node.onNodeStatus(connection, request, responder);
        else
            refuse(responder);
    }

    /** A health check is refused as well, since a node that takes no more clients is not ready. */
    static boolean isOfClusterStatus(NodeStatusRequest request) {
        NodeStatusRequest.Builder permitted = NodeStatusRequest.newBuilder().setIncludeCluster(true)
                .addAllTopics(request.getTopicsList());
        if (request.getMirror().hasDescribe())
            permitted.getMirrorBuilder().setDescribe(request.getMirror().getDescribe());
        if (request.getBackup().hasStatus())
            permitted.getBackupBuilder().setStatus(true);
        if (NodeCall.COUNT_HIDDEN_TOPICS.argumentsIn(request).isPresent())
            permitted.setCall(request.getCall());
        // A newer command may send fields that this node ignores.
        return request.getAllFields().equals(permitted.build().getAllFields());
    }

    private void refuse(Responder<ApiMessage> responder) {
        close("it sent a client's request");
        responder.respondNothing();
    }

    @Override
    public void evict() {
        // If the shard rejects the task, the timeout closes the connection.
        Objects.requireNonNull(guarded).shard().dispatch(() -> close("the reserve is full"), () -> {});
    }

    private void close(String why) {
        Objects.requireNonNull(guarded).close(NetCounters.CloseReason.TOO_MANY_CONNECTIONS, why);
    }

    @Override
    public void onClosed(ClientConnection connection) {
        Objects.requireNonNull(timeout).cancel();
        reserve.leave(this, isKept);
        node.onClosed(connection);
    }
}
