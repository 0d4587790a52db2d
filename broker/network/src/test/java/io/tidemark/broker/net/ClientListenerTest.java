package io.tidemark.broker.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.net.admission.AddressQuotas;
import io.tidemark.broker.net.admission.ConnectionQuota;
import io.tidemark.broker.net.affinity.ConnectionHosts;
import io.tidemark.broker.net.frame.SocketBuffers;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.config.Listener;
import io.tidemark.common.quota.RateWindows;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemClock;
import io.tidemark.sim.FailingFaultHandler;
import java.io.IOException;
import java.net.ConnectException;
import java.net.ServerSocket;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a listener's address before the listener accepts connections. */
class ClientListenerTest {
    private static final NetLimits LIMITS = new NetLimits(1 << 20, 4 << 20, 0, 60_000, 30_000);
    private static final int BACKLOG = 50;

    private final ShardGroup shards = ShardGroup.start(1, new FailingFaultHandler());

    @AfterEach
    void close() throws InterruptedException {
        shards.close(10_000);
    }

    @Test
    void connectionIsRefusedBeforeTheListenerAccepts() throws Exception {
        try (ClientListener clientListener = port(0)) {
            clientListener.bind(shards, BACKLOG, SocketBuffers.AUTOMATIC);
            assertThat(clientListener.listener().port()).isPositive();
            assertThatThrownBy(() -> new RawClient(clientListener.listener().port()))
                    .isInstanceOf(ConnectException.class);
        }
    }

    @Test
    void addressInUseIsReportedByBind() throws Exception {
        try (ClientListener first = port(0)) {
            first.bind(shards, BACKLOG, SocketBuffers.AUTOMATIC);
            try (ClientListener second = port(first.listener().port())) {
                assertThatThrownBy(() -> second.bind(shards, BACKLOG, SocketBuffers.AUTOMATIC))
                        .isInstanceOf(IOException.class)
                        .hasMessageContainingAll("Failed to bind listener",
                                "stop the process that uses the port");
            }
        }
        try (ServerSocket other = new ServerSocket(0);
                ClientListener clientListener = port(other.getLocalPort())) {
            assertThatThrownBy(() -> clientListener.bind(shards, BACKLOG, SocketBuffers.AUTOMATIC))
                    .isInstanceOf(IOException.class);
        }
    }

    /** The side that closes a connection first keeps its address occupied for a while (TIME_WAIT). */
    @Test
    void addressCanBeReusedWhileOldConnectionsAreInTimeWait() throws Exception {
        int oldPort;
        try (TestNetwork before = new TestNetwork(LIMITS, 10); RawClient client = before.client()) {
            oldPort = before.port();
            client.send(new byte[] {-1, -1, -1, -1}); // An invalid frame length, so the listener's side closes first.
            assertThat(client.isClosed()).isTrue();
        }
        for (int start = 1; start <= 2; start++) {
            try (ClientListener again = port(oldPort); ClientListener other = port(oldPort)) {
                again.bind(shards, BACKLOG, SocketBuffers.AUTOMATIC);
                assertThatThrownBy(() -> new RawClient(oldPort)).isInstanceOf(ConnectException.class);
                assertThatThrownBy(() -> other.bind(shards, BACKLOG, SocketBuffers.AUTOMATIC))
                        .as("start %s", start)
                        .isInstanceOf(IOException.class);
            }
        }
    }

    private ClientListener port(int number) {
        return new ClientListener(new Listener("PLAINTEXT", SecurityProtocol.PLAINTEXT, "127.0.0.1", number),
                new ConnectionHosts(shards),
                new ConnectionQuota(TestNetwork.limits(10, 10),
                        new AddressQuotas(new RateWindows(11, 1_000), SystemClock.INSTANCE),
                        MemoryBudget.unlimited(),
                        SystemClock.INSTANCE));
    }
}
