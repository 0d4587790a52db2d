package io.tidemark.broker.mirror.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.mirror.client.SourceClients;
import io.tidemark.broker.mirror.port.ResultWaiter;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.sim.FailingFaultHandler;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SourceAdminTest {
    private final FailingFaultHandler faults = new FailingFaultHandler();
    private final ShardGroup shards = ShardGroup.start(1, faults);
    private final SourceClients clients = new SourceClients(faults);
    private final ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
    private final SourceAdmin source = new SourceAdmin(shards.shard(0), clients, ResultWaiter.BLOCKING,
            MirrorChanged.newBuilder().setName("old")
                    .addBootstrapServers("127.0.0.1:" + server.getLocalPort()).build());

    SourceAdminTest() throws IOException {
        server.setSoTimeout(60_000);
    }

    @AfterEach
    void close() throws Exception {
        source.close();
        clients.close();
        server.close();
        shards.close(10_000);
    }

    @Test
    void theResponseOfAWebServerIsRefusedByItsLength() throws IOException {
        var metadata = CompletableFuture.supplyAsync(() -> source.metadata(false));
        try (Socket socket = server.accept()) {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            assertThat(in.readNBytes(in.readInt())).asString(StandardCharsets.US_ASCII)
                    .contains("tidemark-mirror-old");
            socket.getOutputStream()
                    .write("HTTP/1.1 400 Bad Request\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThatThrownBy(metadata::join).hasMessageContaining("invalid response");
        }
    }

    @Test
    void closingEndsTheWaitForASilentSource() throws IOException {
        var metadata = CompletableFuture.supplyAsync(() -> source.metadata(false));
        try (Socket _ = server.accept()) {
            source.close();
            assertThatThrownBy(metadata::join).hasMessageContaining("the mirror was changed");
        }
    }
}
