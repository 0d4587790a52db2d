package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.api.cluster.LogLevels;
import io.tidemark.broker.net.RawClient;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.common.task.StopRequest;
import io.tidemark.common.wire.BodyCodec;
import io.tidemark.common.wire.WireLimits;
import io.tidemark.sim.FailingFaultHandler;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what clients observe while a node starts and stops, and that a start can be cancelled. */
@Timeout(60)
class NodeStartTest {
    private static final short METADATA_VERSION = 12;
    private static final short CREATION_VERSION = 7;
    private static final String TOPIC = "orders";

    /**
     * How long a node without leadership to hand over may take to stop; most of it is a margin for a busy machine.
     */
    private static final int STOPS_WITHIN_S = 10;

    @TempDir
    Path root;

    private final FailingFaultHandler faults = new FailingFaultHandler();
    private int clientPort;
    private int controllerPort;

    private record Starting(Node node, StopRequest stop, CompletableFuture<String> served) {}

    @BeforeEach
    void findPorts() throws IOException {
        try (ServerSocket one = new ServerSocket(0); ServerSocket other = new ServerSocket(0)) {
            clientPort = one.getLocalPort();
            controllerPort = other.getLocalPort();
        }
    }

    @AfterEach
    void assertNoInvariantBroken() {
        faults.assertNothingBroken();
    }

    @Test
    void metadataIsCompleteFromFirstToLastResponse() throws Exception {
        String[] lines = {"process.roles=broker,controller",
            "controller.quorum.voters=1@127.0.0.1:" + controllerPort,
            "listeners=PLAINTEXT://127.0.0.1:" + clientPort + ",CONTROLLER://127.0.0.1:" + controllerPort};
        for (int start = 0; start < 3; start++) {
            Starting starting = start(lines);
            MetadataResponseData first = firstResponse();
            assertThat(first.brokers()).as("start %s", start).hasSize(1);
            if (start == 0)
                create();
            else
                assertThat(first.topics().iterator().next().partitions()).singleElement()
                        .returns(1, MetadataResponsePartition::leaderId)
                        .returns(Errors.NONE.code(), MetadataResponsePartition::errorCode);
            starting.served.get();
            assertThat(lastResponse(starting.node).brokers()).as("start %s", start).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"process.roles=broker|controller.quorum.voters=9@127.0.0.1:1",
        "process.roles=broker|controller.quorum.bootstrap.servers=127.0.0.1:1",
        "process.roles=broker,controller|controller.quorum.voters=1@127.0.0.1:%2$d,2@127.0.0.1:1,3@127.0.0.1:1",
        "process.roles=broker,controller|controller.quorum.bootstrap.servers=127.0.0.1:%2$d,127.0.0.1:1"})
    void nodeWithoutQuorumRefusesClientsAndCanBeStopped(String quorum) throws Exception {
        String listeners = "PLAINTEXT://127.0.0.1:%1$d"
                + (quorum.contains(",controller") ? ",CONTROLLER://127.0.0.1:%2$d" : "");
        Starting starting = start((quorum + "|listeners=" + listeners).formatted(clientPort, controllerPort)
                .split("\\|"));
        assertThatThrownBy(() -> starting.served.get(1, TimeUnit.SECONDS))
                .isInstanceOf(java.util.concurrent.TimeoutException.class);
        assertThatThrownBy(() -> new RawClient(clientPort)).isInstanceOf(ConnectException.class);
        starting.stop.trigger();
        CompletableFuture.runAsync(() -> stopCancelled(starting)).get(STOPS_WITHIN_S, TimeUnit.SECONDS);
    }

    @Test
    void nodeServesItsTopicsAtNewAddresses() throws Exception {
        for (int start = 0; start < 2; start++) {
            findPorts();
            Starting starting = start("controller.quorum.voters=1@127.0.0.1:" + controllerPort,
                    "listeners=PLAINTEXT://127.0.0.1:" + clientPort + ",CONTROLLER://127.0.0.1:"
                            + controllerPort);
            starting.served.get();
            if (start == 0)
                create();
            MetadataResponseData response = firstResponse();
            assertThat(response.brokers().find(1).port()).isEqualTo(clientPort);
            assertThat(response.topics().find(TOPIC).partitions()).hasSize(1);
            stop(starting.node);
        }
    }

    /** The peer closes each connection, as a controller with TLS does for a broker without. */
    @ParameterizedTest
    @ValueSource(strings = {"controller.quorum.voters=9@", "controller.quorum.bootstrap.servers="})
    void newBrokerWhoseHandshakesFailEndsAndSaysWhy(String quorum) throws Exception {
        try (ServerSocket controller = new ServerSocket(controllerPort)) {
            CompletableFuture<Void> _ = CompletableFuture.runAsync(() -> closeConnections(controller),
                    Thread::startVirtualThread);
            Starting starting = start("process.roles=broker", quorum + "127.0.0.1:" + controllerPort,
                    "listeners=PLAINTEXT://127.0.0.1:" + clientPort,
                    "initial.broker.registration.timeout.ms=300");
            assertThatThrownBy(starting.served::get).hasMessageContaining("during the handshake")
                    .hasMessageContaining("the port of its controller listener")
                    .hasMessageContaining("listener.security.protocol.map");
            stop(starting.node);
        }
    }

    private static void closeConnections(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket connection = server.accept()) {
                connection.getInputStream().skipNBytes(1);
            } catch (IOException closed) {
                // The test has ended, or the broker has closed the connection first.
            }
        }
    }

    @Test
    void directoryOfApacheKafkaIsRefusedAndUnchanged() throws Exception {
        Path kafkas = root.resolve("kafka");
        Path state = Files.writeString(
                Files.createDirectories(kafkas.resolve("__cluster_metadata-0")).resolve("quorum-state"),
                "{}");

        Starting starting = start("log.dirs=" + root.resolve("new") + "," + kafkas,
                "listeners=PLAINTEXT://127.0.0.1:" + clientPort + ",CONTROLLER://127.0.0.1:"
                        + controllerPort);

        assertThatThrownBy(starting.served::get)
                .hasMessageContaining(kafkas + " holds the data of Apache Kafka");
        stop(starting.node);
        try (Stream<Path> files = Files.walk(kafkas)) {
            assertThat(files).containsExactly(kafkas, state.getParent(), state);
        }
        assertThat(root.resolve("new")).doesNotExist();
    }

    @Test
    void healthIsServedWhileTheNodeStarts() throws Exception {
        int port = controllerPort;
        Starting starting = start("process.roles=broker", "controller.quorum.voters=9@127.0.0.1:1",
                "listeners=PLAINTEXT://127.0.0.1:" + clientPort, "metrics.listener=127.0.0.1:" + port);
        assertThat(status(port, "/health/live")).isEqualTo(200);
        assertThat(status(port, "/health/ready")).isEqualTo(503);
        assertThat(metrics(port)).contains("jvm_memory_used_bytes", "tidemark_metrics_failed_sources 0")
                .doesNotContain("kafka_network");
        starting.stop.trigger();
        stopCancelled(starting);
        assertThatThrownBy(() -> connectionTo(port, "/health/live").getResponseCode())
                .isInstanceOf(ConnectException.class);
    }

    @Test
    void nodeServesClientsWithoutItsPortForMetrics() throws Exception {
        try (ServerSocket taken = new ServerSocket(0)) {
            Starting starting = start("listeners=PLAINTEXT://127.0.0.1:" + clientPort
                    + ",CONTROLLER://127.0.0.1:" + controllerPort,
                    "metrics.listener=127.0.0.1:" + taken.getLocalPort());
            assertThat(firstResponse().brokers()).hasSize(1);
            starting.served.get();
            stop(starting.node);
        }
    }

    @Test
    void anHttpPortInUseStopsTheStartOfABrokerBeforeItWritesAnything() throws Exception {
        try (ServerSocket taken = new ServerSocket(0)) {
            Starting starting = start("listeners=PLAINTEXT://127.0.0.1:" + clientPort
                    + ",CONTROLLER://127.0.0.1:" + controllerPort,
                    "http.listener=http://:" + taken.getLocalPort());
            assertThatThrownBy(starting.served::join).hasMessageContainingAll(
                    "Failed to bind http.listener http://127.0.0.1:" + taken.getLocalPort(),
                    "stop the process");
            stop(starting.node);
            assertThat(root.resolve("data")).doesNotExist();
        }
    }

    @Test
    void aNodeThatIsOnlyAControllerIgnoresTheHttpListener() throws Exception {
        Starting starting = start("process.roles=controller",
                "listeners=CONTROLLER://127.0.0.1:" + controllerPort,
                "http.listener=https://:" + clientPort);
        starting.served.get();
        assertThatThrownBy(() -> connectionTo(clientPort, "/").connect())
                .isInstanceOf(ConnectException.class);
        stop(starting.node);
    }

    private static HttpURLConnection connectionTo(int port, String path) throws IOException {
        return (HttpURLConnection) URI.create("http://127.0.0.1:" + port + path).toURL().openConnection();
    }

    /** Returns the status of a response from a node that has perhaps not opened its port yet. */
    private static String metrics(int port) throws IOException {
        try (InputStream page = connectionTo(port, "/metrics").getInputStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static int status(int port, String path) throws IOException {
        while (true) {
            try {
                return connectionTo(port, path).getResponseCode();
            } catch (ConnectException notYet) {
                Thread.onSpinWait();
            }
        }
    }

    private static void stopCancelled(Starting starting) {
        assertThatThrownBy(starting.served::join).hasRootCauseInstanceOf(CancellationException.class);
        stop(starting.node);
    }

    private static void stop(Node node) {
        try {
            node.stop();
        } catch (InterruptedException e) {
            throw new CompletionException(e);
        }
    }

    private Starting start(String... lines) throws Exception {
        Path file = Files.write(root.resolve("server.properties"),
                List.of("node.id=1", "controller.listener.names=CONTROLLER",
                        "log.dirs=" + root.resolve("data"),
                        String.join("\n", lines)));
        StopRequest stop = new StopRequest();
        Node node = new Node(new ConfigLoader(OsDisk.INSTANCE, root).load(file).config(),
                new NodeEnvironment(
                        OsDisk.INSTANCE, SystemClock.INSTANCE, SystemRandomness.INSTANCE, faults,
                        LogLevels.NONE, "1.0", stop));
        return new Starting(node, stop, CompletableFuture.supplyAsync(() -> {
            try {
                return node.start();
            } catch (NodeStartException | InterruptedException e) {
                throw new CompletionException(e);
            }
        }));
    }

    /** Returns the first response to a client that tries to connect from the very beginning. */
    private MetadataResponseData firstResponse() throws IOException {
        while (true) {
            try (RawClient client = new RawClient(clientPort)) {
                return metadata(client);
            } catch (ConnectException notYet) {
                Thread.onSpinWait();
            }
        }
    }

    /** Stops a node, and returns its last response to a client that sends requests meanwhile. */
    private MetadataResponseData lastResponse(Node node) throws IOException {
        try (RawClient client = new RawClient(clientPort)) {
            MetadataResponseData last = metadata(client);
            CompletableFuture<Void> stopped = CompletableFuture.runAsync(() -> stop(node));
            while (true) {
                try {
                    last = metadata(client);
                } catch (EOFException | SocketException closed) {
                    stopped.join();
                    return last;
                }
            }
        }
    }

    private static MetadataResponseData metadata(RawClient client) throws IOException {
        MetadataRequestData request = new MetadataRequestData().setAllowAutoTopicCreation(false)
                .setTopics(List.of(new MetadataRequestTopic().setName(TOPIC)));
        return (MetadataResponseData) send(client, ApiKeys.METADATA, METADATA_VERSION, request);
    }

    private void create() throws IOException {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        request.topics()
                .add(new CreatableTopic().setName(TOPIC).setNumPartitions(1).setReplicationFactor((short) 1));
        try (RawClient client = new RawClient(clientPort)) {
            CreateTopicsResponseData response = (CreateTopicsResponseData) send(client, ApiKeys.CREATE_TOPICS,
                    CREATION_VERSION, request);
            assertThat(response.topics().iterator().next().errorCode()).isEqualTo(Errors.NONE.code());
        }
    }

    private static ApiMessage send(RawClient client, ApiKeys key, short version, ApiMessage body)
            throws IOException {
        client.send(RawClient.frame(key, version, 1, body));
        ByteBuffer response = client.receive();
        response.position(Integer.BYTES + 1); // Skips the correlation id and the empty tagged fields.
        return new BodyCodec(WireLimits.RESPONSES).readResponse(key, version, response.slice());
    }
}
