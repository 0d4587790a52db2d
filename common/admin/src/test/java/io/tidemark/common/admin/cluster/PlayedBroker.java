package io.tidemark.common.admin.cluster;

import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusResponse;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiFunction;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.utils.Utils;

/** A broker with the id 1 that serves ApiVersions, Metadata without topics, its id in NodeStatus, and one more API. */
public final class PlayedBroker implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    private final List<Node> others;
    private final ApiKeys key;
    private final BiFunction<RequestHeader, ByteBuffer, ApiMessage> handler;

    /**
     * @param others the further brokers in its metadata
     * @param handler returns the response to a request with that key
     */
    public PlayedBroker(List<Node> others, ApiKeys key,
            BiFunction<RequestHeader, ByteBuffer, ApiMessage> handler)
            throws IOException {
        this.others = others;
        this.key = key;
        this.handler = handler;
        Thread.ofVirtual().start(this::accept);
    }

    public Node node() {
        return new Node(1, "127.0.0.1", server.getLocalPort());
    }

    public String address() {
        return Utils.formatAddress(node().host(), node().port());
    }

    private void accept() {
        try (Socket connection = server.accept()) {
            Thread.ofVirtual().start(this::accept);
            DataInputStream in = new DataInputStream(connection.getInputStream());
            DataOutputStream out = new DataOutputStream(connection.getOutputStream());
            while (true) {
                ByteBuffer request = ByteBuffer.wrap(in.readNBytes(in.readInt()));
                ByteBuffer response = request.getShort(0) == NodeStatusApi.KEY ? status() : respond(request);
                out.writeInt(response.remaining());
                out.write(Utils.toArray(response));
            }
        } catch (IOException end) {
            // The test is over, or the client has closed the connection.
        }
    }

    /** The correlation id, which is 0, precedes the status. */
    private ByteBuffer status() {
        byte[] status = NodeStatusResponse.newBuilder().setNodeId(node().id()).build().toByteArray();
        return ByteBuffer.allocate(Integer.BYTES + status.length).putInt(0).put(status).flip();
    }

    private ByteBuffer respond(ByteBuffer request) {
        RequestHeader header = RequestHeader.parse(request);
        return RequestUtils.serialize(header.toResponseHeader().data(),
                header.toResponseHeader().headerVersion(),
                respond(header, request), header.apiVersion());
    }

    private ApiMessage respond(RequestHeader header, ByteBuffer body) {
        if (header.apiKey() == ApiKeys.API_VERSIONS) {
            ApiVersionsResponseData versions = new ApiVersionsResponseData();
            for (ApiKeys each : List.of(ApiKeys.API_VERSIONS, ApiKeys.METADATA, key))
                versions.apiKeys().add(ApiVersionsResponse.toApiVersion(each));
            return versions;
        }
        if (header.apiKey() != ApiKeys.METADATA)
            return handler.apply(header, body);
        MetadataResponseData metadata = new MetadataResponseData().setControllerId(node().id());
        metadata.brokers().add(describe(node()));
        others.forEach(each -> metadata.brokers().add(describe(each)));
        return metadata;
    }

    private static MetadataResponseBroker describe(Node broker) {
        return new MetadataResponseBroker().setNodeId(broker.id()).setHost(broker.host())
                .setPort(broker.port());
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
