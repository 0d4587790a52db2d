package io.tidemark.cli.topics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs the command against a played broker. */
class CreateTopicCommandTest {
    private static final int COMMAND_TIMEOUT_MS = 600_000;

    private final List<Integer> requestTimeoutsMs = new CopyOnWriteArrayList<>();

    /** Kafka's client sends a request again after the timeout that it has written into it. */
    @Test
    void aChangeGetsMostOfTheCommandsTimeBeforeItIsSentAgain(@TempDir Path folder) throws IOException {
        Path config = Files.writeString(folder.resolve("client"),
                "default.api.timeout.ms=" + COMMAND_TIMEOUT_MS);
        try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> accept(server));
            assertThat(new CommandLine(new CreateTopicCommand()).setOut(new PrintWriter(new StringWriter()))
                    .execute("-b", "127.0.0.1:" + server.getLocalPort(), "--command-config",
                            config.toString(), "t"))
                    .isZero();
        }
        assertThat(requestTimeoutsMs).hasSize(1).allMatch(each -> each > COMMAND_TIMEOUT_MS / 2);
    }

    private void accept(ServerSocket server) {
        try (Socket connection = server.accept()) {
            Thread.ofVirtual().start(() -> accept(server));
            DataInputStream in = new DataInputStream(connection.getInputStream());
            DataOutputStream out = new DataOutputStream(connection.getOutputStream());
            while (true) {
                ByteBuffer request = ByteBuffer.wrap(in.readNBytes(in.readInt()));
                RequestHeader header = RequestHeader.parse(request);
                ByteBuffer response = RequestUtils.serialize(header.toResponseHeader().data(),
                        header.toResponseHeader().headerVersion(),
                        respond(header, request, server.getLocalPort()),
                        header.apiVersion());
                out.writeInt(response.remaining());
                out.write(Utils.toArray(response));
            }
        } catch (IOException end) {
            // The test is over, or the client has closed the connection.
        }
    }

    private ApiMessage respond(RequestHeader header, ByteBuffer body, int port) {
        if (header.apiKey() == ApiKeys.API_VERSIONS) {
            ApiVersionsResponseData versions = new ApiVersionsResponseData();
            for (ApiKeys key : List.of(ApiKeys.METADATA, ApiKeys.CREATE_TOPICS))
                versions.apiKeys().add(ApiVersionsResponse.toApiVersion(key));
            return versions;
        }
        if (header.apiKey() == ApiKeys.METADATA) {
            MetadataResponseData metadata = new MetadataResponseData().setControllerId(1);
            metadata.brokers()
                    .add(new MetadataResponseBroker().setNodeId(1).setHost("127.0.0.1").setPort(port));
            return metadata;
        }
        requestTimeoutsMs.add(CreateTopicsRequest.parse(new ByteBufferAccessor(body), header.apiVersion())
                .data().timeoutMs());
        CreateTopicsResponseData created = new CreateTopicsResponseData();
        created.topics().add(
                new CreatableTopicResult().setName("t").setNumPartitions(1).setReplicationFactor((short) 1));
        return created;
    }
}
