package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.cluster.LogLevels;
import io.tidemark.broker.net.RawClient;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.port.Clock;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.common.task.StopRequest;
import io.tidemark.sim.FailingFaultHandler;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class StuckShardTest {
    private static final long POLL_NANOS = 10_000_000;

    @TempDir
    Path root;

    private final FailingFaultHandler faults = new FailingFaultHandler();
    private final BlockingClock clock = new BlockingClock();
    private int healthPort;
    private int clientPort;

    /** Blocks the second shard, whose periodic tasks read the time. */
    private static final class BlockingClock implements Clock {
        private volatile CompletableFuture<Boolean> released = CompletableFuture.completedFuture(true);

        @Override
        public long wallMs() {
            return SystemClock.INSTANCE.wallMs();
        }

        @Override
        public long monotonicNanos() {
            if (Thread.currentThread().getName().equals("shard-1"))
                released.join();
            return SystemClock.INSTANCE.monotonicNanos();
        }
    }

    @Test
    void aBrokerIsNotReadyWhileAnyOfItsShardsIsStuck() throws Exception {
        Node node = newNode();
        try {
            node.start();
            awaitReadiness(HttpURLConnection.HTTP_OK);
            clock.released = new CompletableFuture<>();
            awaitReadiness(HttpURLConnection.HTTP_UNAVAILABLE);
            clock.released.complete(true);
            awaitReadiness(HttpURLConnection.HTTP_OK);
        } finally {
            clock.released.complete(true);
            node.stop();
        }
        assertThat(faults.reported()).isEmpty();
    }

    @Test
    void theLogsOfAStuckShardAreNotMarkedAsCleanlyClosed() throws Exception {
        Node node = newNode();
        try {
            node.start();
            awaitReadiness(HttpURLConnection.HTTP_OK);
            clock.released = new CompletableFuture<>();
            awaitReadiness(HttpURLConnection.HTTP_UNAVAILABLE);
        } finally {
            node.stop();
            clock.released.complete(true);
        }
        assertThat(root.resolve("data/.kafka_cleanshutdown")).doesNotExist();
    }

    /** The shards get connections in turn, so one of two would be the stuck shard's. */
    @Test
    void newClientsGetMetadataWhileAShardIsStuck() throws Exception {
        Node node = newNode();
        try {
            node.start();
            awaitReadiness(HttpURLConnection.HTTP_OK);
            clock.released = new CompletableFuture<>();
            awaitReadiness(HttpURLConnection.HTTP_UNAVAILABLE);
            for (int i = 0; i < 2; i++) {
                try (RawClient client = new RawClient(clientPort)) {
                    client.send(RawClient.frame(ApiKeys.METADATA, (short) 1, i, new MetadataRequestData()));
                    assertThat(client.receive().getInt()).isEqualTo(i);
                }
            }
        } finally {
            clock.released.complete(true);
            node.stop();
        }
        assertThat(faults.reported()).isEmpty();
    }

    private Node newNode() throws Exception {
        return new Node(new ConfigLoader(OsDisk.INSTANCE, root).load(properties()).config(),
                new NodeEnvironment(OsDisk.INSTANCE, clock, SystemRandomness.INSTANCE, faults, LogLevels.NONE,
                        "1.0", new StopRequest()));
    }

    private Path properties() throws IOException {
        try (ServerSocket controller = new ServerSocket(0);
                ServerSocket health = new ServerSocket(0);
                ServerSocket clients = new ServerSocket(0)) {
            clientPort = clients.getLocalPort();
            healthPort = health.getLocalPort();
            return Files.write(root.resolve("server.properties"), List.of("node.id=1", "num.shards=2",
                    "listeners=PLAINTEXT://127.0.0.1:" + clientPort + ",CONTROLLER://127.0.0.1:"
                            + controller.getLocalPort(),
                    "controller.listener.names=CONTROLLER", "metrics.listener=127.0.0.1:" + healthPort,
                    "log.retention.check.interval.ms=100", "log.dirs=" + root.resolve("data")));
        }
    }

    private void awaitReadiness(int status) throws IOException, InterruptedException {
        HttpRequest ready = HttpRequest
                .newBuilder(URI.create("http://127.0.0.1:" + healthPort + "/health/ready")).build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            while (client.send(ready, HttpResponse.BodyHandlers.discarding()).statusCode() != status)
                LockSupport.parkNanos(POLL_NANOS);
        }
    }
}
