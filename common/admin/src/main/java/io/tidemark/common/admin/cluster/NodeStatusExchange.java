package io.tidemark.common.admin.cluster;

import com.google.protobuf.InvalidProtocolBufferException;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClientTransport.Connections;
import io.tidemark.common.admin.cluster.NodeStatusResult.Answered;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotAnswered;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotSupported;
import io.tidemark.common.admin.cluster.NodeStatusResult.Reason;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.StatusParts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ByteBufferSend;
import org.apache.kafka.common.network.ChannelState;
import org.apache.kafka.common.network.NetworkReceive;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Send;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Time;

/**
 * One connection to one node, for one request. It sends ApiVersions first, which every node serves on a connection with
 * the right security protocol: if the node closes the connection only after that, it does not know NodeStatus, or has
 * just ended. Owned by one thread, which it blocks until the deadline at most.
 */
final class NodeStatusExchange {
    private static final String CONNECTION = "node";
    private static final String CLIENT_ID = NodeStatusApi.CLIENT_ID;
    private static final ByteBuffer NO_BODY = ByteBuffer.allocate(0);

    private final ClientTransport transport;
    private final AdminClientConfig config;
    private final Time time = Time.SYSTEM;
    private final long deadlineMs;

    /** The connection ended, or the deadline passed. */
    private static final class Ended extends Exception {
        private static final long serialVersionUID = 1L;
        private final transient NotAnswered result;

        Ended(Reason reason, String detail) {
            super(detail, null, false, false);
            result = new NotAnswered(reason, detail);
        }
    }

    NodeStatusExchange(ClientTransport transport, AdminClientConfig config, Duration timeout) {
        this.transport = transport;
        this.config = config;
        this.deadlineMs = time.hiResClockMs() + timeout.toMillis();
    }

    /** Only a node that also drops a second connection counts as one that does not know the request. */
    NodeStatusResult ask(Node node, NodeStatusRequest request) {
        NodeStatusResult first = askOnce(node, request);
        if (!(first instanceof NotSupported))
            return first;
        // The request itself is not repeated, since it may have changed something.
        NodeStatusResult probe = askOnce(node, NodeStatusRequest.getDefaultInstance());
        return probe instanceof NotSupported ? probe
                : new NotAnswered(Reason.DISCONNECTED, "it closed the connection before it answered");
    }

    private NodeStatusResult askOnce(Node node, NodeStatusRequest request) {
        try (Metrics metrics = new Metrics(); Connections selector = transport.connections(config, metrics)) {
            connect(selector, new InetSocketAddress(transport.resolve(node.host()), node.port()));
            exchange(selector, ApiKeys.API_VERSIONS.id, (short) 0, NO_BODY);
            return status(selector, request);
        } catch (UnknownHostException e) {
            return new NotAnswered(Reason.UNKNOWN_HOST, "its host name " + node.host() + " has no address");
        } catch (Ended e) {
            return e.result;
        } catch (UnsupportedVersionException _) {
            return new NotSupported();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends one of Kafka's requests instead, for which the admin client would choose another node. */
    AbstractResponse send(Node node, AbstractRequest request) throws CommandException {
        RequestHeader header = new RequestHeader(request.apiKey(), request.version(), CLIENT_ID, 0);
        try (Metrics metrics = new Metrics(); Connections selector = transport.connections(config, metrics)) {
            connect(selector, new InetSocketAddress(transport.resolve(node.host()), node.port()));
            return AbstractResponse.parseResponse(roundTrip(selector, request.toSend(header)), header);
        } catch (Ended | IOException | UnsupportedVersionException e) {
            throw new CommandException(
                    "Failed to send a request to broker " + node.id() + ": " + e.getMessage(), e);
        }
    }

    private void connect(Selectable selector, InetSocketAddress address) throws IOException, Ended {
        try {
            selector.connect(CONNECTION, address, Selectable.USE_DEFAULT_BUFFER_SIZE,
                    Selectable.USE_DEFAULT_BUFFER_SIZE);
        } catch (IOException e) {
            throw new Ended(Reason.REFUSED, "it accepts no connections");
        }
        boolean isConnected = false;
        while (!isConnected || !selector.isChannelReady(CONNECTION)) {
            poll(selector);
            isConnected |= selector.connected().contains(CONNECTION);
        }
    }

    private NodeStatusResult status(Selectable selector, NodeStatusRequest request)
            throws IOException, Ended {
        long askedAtMs = time.milliseconds();
        ByteBuffer response;
        try {
            response = exchange(selector, NodeStatusApi.KEY, NodeStatusApi.VERSION,
                    request.toByteString().asReadOnlyByteBuffer());
        } catch (Ended e) {
            if (e.result.reason() == Reason.DISCONNECTED)
                return new NotSupported();
            throw e;
        }
        long answeredAtMs = time.milliseconds();
        try {
            return new Answered(StatusParts.parse(response), askedAtMs, answeredAtMs);
        } catch (InvalidProtocolBufferException e) {
            return new NotSupported();
        }
    }

    /** Sends a request and returns the body of its response. */
    private ByteBuffer exchange(Selectable selector, short apiKey, short version, ByteBuffer body)
            throws IOException, Ended {
        ByteBuffer header = MessageUtil.toByteBufferAccessor(new RequestHeaderData().setRequestApiKey(apiKey)
                .setRequestApiVersion(version).setClientId(CLIENT_ID), NodeStatusApi.REQUEST_HEADER_VERSION)
                .buffer();
        ByteBuffer size = ByteBuffer.allocate(Integer.BYTES).putInt(header.remaining() + body.remaining())
                .flip();
        return roundTrip(selector, new ByteBufferSend(size, header, body)).position(Integer.BYTES).slice();
    }

    private ByteBuffer roundTrip(Selectable selector, Send request) throws IOException, Ended {
        selector.send(new NetworkSend(CONNECTION, request));
        NetworkReceive response = null;
        while (response == null) {
            poll(selector);
            response = selector.completedReceives().stream().findFirst().orElse(null);
        }
        return response.payload();
    }

    private void poll(Selectable selector) throws IOException, Ended {
        long leftMs = deadlineMs - time.hiResClockMs();
        if (leftMs <= 0)
            throw new Ended(Reason.TIMED_OUT, "it did not answer in time");
        selector.poll(leftMs);
        ChannelState disconnected = selector.disconnected().get(CONNECTION);
        if (disconnected != null && selector.completedReceives().isEmpty())
            throw ended(disconnected);
    }

    private static Ended ended(ChannelState state) {
        // The node is up, but does not know the transport.
        if (state.exception() != null
                && state.exception().getCause() instanceof UnsupportedVersionException cause)
            throw cause;
        if (state.exception() != null)
            return new Ended(Reason.AUTHENTICATION,
                    "authentication failed: " + state.exception().getMessage());
        return switch (state.state()) {
            case NOT_CONNECTED -> new Ended(Reason.REFUSED, "it accepts no connections");
            default -> new Ended(Reason.DISCONNECTED,
                    "it closed the connection; its listener may require other security settings");
        };
    }
}
