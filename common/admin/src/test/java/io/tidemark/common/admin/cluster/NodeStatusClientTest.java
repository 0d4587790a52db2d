package io.tidemark.common.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.NodeStatusResult.Answered;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotAnswered;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotSupported;
import io.tidemark.common.admin.cluster.NodeStatusResult.Reason;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.protocol.ApiKeys;
import org.assertj.core.data.Offset;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the results of nodes that respond, of such that do not know the request, and of such that do not respond. */
@Timeout(30)
class NodeStatusClientTest {
    private static final Duration LONG = Duration.ofSeconds(20);
    private static final byte[] VERSIONS = new byte[6];

    private final List<ServerSocket> servers = new ArrayList<>();
    private final NodeStatusClient client = new NodeStatusClient(new SocketTransport(),
            Map.of("bootstrap.servers", "127.0.0.1:1"));

    /** What a server does with a request: returns the body of its response, or null to close the connection. */
    private interface Behaviour {
        byte @Nullable [] respond(short apiKey, ByteBuffer body) throws IOException, InterruptedException;
    }

    @AfterEach
    void closeServers() throws IOException {
        for (ServerSocket each : servers)
            each.close();
    }

    @Test
    void statusComesWithTheTimesOfTheRoundTrip() throws Exception {
        Node node = serve(1, (apiKey, body) -> apiKey == ApiKeys.API_VERSIONS.id ? VERSIONS
                : NodeStatusResponse.newBuilder()
                        .setReady(NodeStatusRequest.parseFrom(body).getIncludeCluster())
                        .setWallClockMs(System.currentTimeMillis() + 60_000).build().toByteArray());
        assertThat(ask(node, LONG)).isInstanceOfSatisfying(Answered.class, answered -> {
            assertThat(answered.status().getReady()).isTrue();
            assertThat(answered.roundTripMs()).isBetween(0L, LONG.toMillis());
            assertThat(answered.clockAheadMs()).isCloseTo(60_000,
                    Offset.offset(1 + answered.roundTripMs()));
        });
    }

    @Test
    void aMissingRightIsAnError() throws Exception {
        Node node = serve(1, (apiKey, _) -> apiKey == ApiKeys.API_VERSIONS.id ? VERSIONS
                : NodeStatusResponse.newBuilder().setReady(true)
                        .setMissingRight("User:ann may not Describe the cluster").build().toByteArray());
        assertThatThrownBy(() -> ask(node, LONG)).isInstanceOf(CommandException.class)
                .hasMessage("User:ann may not Describe the cluster");
    }

    @Test
    void nodeThatClosesTheConnectionOnlyForThisRequestDoesNotSupportIt() throws Exception {
        Node kafka = serve(1, (apiKey, _) -> apiKey == NodeStatusApi.KEY ? null : VERSIONS);
        assertThat(ask(kafka, LONG)).isEqualTo(new NotSupported());
        Node otherProtocol = serve(2, (_, _) -> null);
        assertReason(ask(otherProtocol, LONG), Reason.DISCONNECTED);
    }

    @Test
    void nodeThatEndsOrDropsOneConnectionIsNotTakenForKafka() throws Exception {
        Node killed = serve(1, (apiKey, _) -> {
            if (apiKey == ApiKeys.API_VERSIONS.id)
                return VERSIONS;
            servers.getFirst().close();
            return null;
        });
        assertReason(ask(killed, LONG), Reason.DISCONNECTED);

        Node dropping = serve(2, (apiKey, body) -> apiKey == ApiKeys.API_VERSIONS.id ? VERSIONS
                : body.hasRemaining() ? null : new byte[0]);
        assertReason(ask(dropping, LONG), Reason.DISCONNECTED);
    }

    @Test
    void silentNodeDelaysNoOther() throws Exception {
        Node silent = serve(1, (_, _) -> {
            Thread.currentThread().join();
            return null;
        });
        Node kafka = serve(2, (apiKey, _) -> apiKey == NodeStatusApi.KEY ? null : VERSIONS);
        Map<Node, NodeStatusResult> results = client.ask(List.of(silent, kafka), request(),
                Duration.ofSeconds(2));
        assertThat(results).containsOnlyKeys(silent, kafka).containsEntry(kafka, new NotSupported());
        assertReason(Objects.requireNonNull(results.get(silent)), Reason.TIMED_OUT);
    }

    @Test
    void closedPortRefuses() throws Exception {
        // A socket that is bound and does not listen refuses, and keeps the port from other tests.
        try (Socket bound = new Socket()) {
            bound.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            assertReason(ask(new Node(1, "127.0.0.1", bound.getLocalPort()), LONG), Reason.REFUSED);
        }
    }

    private static void assertReason(NodeStatusResult result, Reason reason) {
        assertThat(result).isInstanceOfSatisfying(NotAnswered.class,
                notAnswered -> assertThat(notAnswered.reason()).isEqualTo(reason));
    }

    private static NodeStatusRequest request() {
        return NodeStatusRequest.newBuilder().setIncludeCluster(true).build();
    }

    private NodeStatusResult ask(Node node, Duration timeout) throws Exception {
        return Objects.requireNonNull(client.ask(List.of(node), request(), timeout).get(node));
    }

    private Node serve(int id, Behaviour behaviour) throws IOException {
        ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        servers.add(server);
        Thread.ofVirtual().start(() -> {
            while (!server.isClosed()) {
                try (Socket connection = server.accept()) {
                    serve(connection, behaviour);
                } catch (IOException | InterruptedException end) {
                    // The test is over, or the client has closed the connection.
                }
            }
        });
        return new Node(id, "127.0.0.1", server.getLocalPort());
    }

    private static void serve(Socket connection, Behaviour behaviour)
            throws IOException, InterruptedException {
        DataInputStream in = new DataInputStream(connection.getInputStream());
        DataOutputStream out = new DataOutputStream(connection.getOutputStream());
        while (true) {
            ByteBuffer frame = ByteBuffer.wrap(in.readNBytes(in.readInt()));
            short apiKey = frame.getShort();
            frame.getShort();
            int correlationId = frame.getInt();
            frame.position(frame.position() + 2 + frame.getShort(frame.position()));
            byte @Nullable [] body = behaviour.respond(apiKey, frame.slice());
            if (body == null)
                return;
            out.writeInt(Integer.BYTES + body.length);
            out.writeInt(correlationId);
            out.write(body);
            out.flush();
        }
    }
}
