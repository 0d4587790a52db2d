package io.tidemark.broker.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.epoll.Epoll;
import io.tidemark.common.port.Shard;
import io.tidemark.common.tls.TestAuthority;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A writer disconnects while the broker does not read its socket. */
class SocketDrainTest {

    private static final NetLimits LIMITS = new NetLimits(2 << 20, 128 << 20, 0, 60_000, 30_000);
    private static final int WRITES = 3;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false"})
    void requestsStayInTheSocketUntilThereIsRoomForThem(boolean isTls, boolean isReset) throws Exception {
        assumeTrue(Epoll.isAvailable(), "Only epoll reports the end of a connection that is not read.");
        TestAuthority authority = new TestAuthority("authority");
        try (TestNetwork network = isTls
                ? TestNetwork.encrypted(LIMITS, authority.settings(directory, authority.issue("CN=node")))
                : new TestNetwork(LIMITS, Integer.MAX_VALUE)) {
            try (RawClient client = isTls ? new TlsClient(authority, null).connect(network.port(), "TLSv1.2")
                    : connect(network.port(), isReset)) {
                client.send(produce(0, NetLimits.MAX_UNWRITTEN_BYTES));
                network.request(0);
                for (int i = 1; i <= WRITES; i++)
                    client.send(produce(i, 100));
            }
            ClientConnection connection = network.request(0).connection();
            Waits.until("the end is noticed", connection::isDisconnected);
            assertThat(network.connectionCount()).as("open sockets").isOne();
            assertThat(cpuMsWithin(200, connection.shard())).as("CPU time while it waits").isLessThan(100);
            assertThat(network.requests).hasSize(1);

            for (int i = 0; i <= WRITES; i++) {
                assertThat(network.request(i).request().correlationId()).isEqualTo(i);
                network.request(i).responder().respond(new ProduceResponseData());
            }
            Waits.until("nothing is left", () -> network.ended.get() == 1 && network.connectionCount() == 0
                    && network.memory.used() == 0);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void disconnectDuringAStallIsNoticedBeforeTheSecondRequest(boolean isReset) throws Exception {
        assumeTrue(Epoll.isAvailable(), "Only epoll reports the state of a socket.");
        List<Boolean> wasDisconnected = new CopyOnWriteArrayList<>();
        CompletableFuture<Void> stalled = new CompletableFuture<>();
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        try (TestNetwork network = new TestNetwork(LIMITS, Integer.MAX_VALUE)) {
            try (RawClient client = connect(network.port(), isReset)) {
                client.send(produce(0, 100));
                network.request(0).responder().respond(new ProduceResponseData());
                client.receive();
                network.sender = connection -> wasDisconnected.add(connection.isDisconnected());
                network.request(0).connection().shard().execute(() -> {
                    stalled.complete(null);
                    resumed.join();
                });
                stalled.get();
                for (int i = 1; i <= WRITES; i++)
                    client.send(produce(i, 100));
            } finally {
                resumed.complete(null);
            }
            network.request(WRITES);
            for (int i = 1; i <= WRITES; i++)
                network.request(i).responder().respond(new ProduceResponseData());

            assertThat(wasDisconnected).containsExactly(false, true, true);
            Waits.until("nothing is left", () -> network.ended.get() == 1 && network.connectionCount() == 0);
        }
    }

    private static long cpuMsWithin(long ms, Shard shard) throws Exception {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        CompletableFuture<Long> nanos = new CompletableFuture<>();
        shard.execute(() -> {
            long before = threads.getCurrentThreadCpuTime();
            shard.schedule(ms, () -> nanos.complete(threads.getCurrentThreadCpuTime() - before));
        });
        return TimeUnit.NANOSECONDS.toMillis(nanos.get());
    }

    private static RawClient connect(int port, boolean isReset) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoLinger(isReset, 0);
        return new RawClient(socket);
    }

    private static byte[] produce(int correlationId, int bytes) {
        ProduceRequestData request = new ProduceRequestData();
        request.topicData().add(new ProduceRequestData.TopicProduceData().setName("t")
                .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                        .setRecords(MemoryRecords.readableRecords(ByteBuffer.allocate(bytes))))));
        return RawClient.frame(ApiKeys.PRODUCE, (short) 9, correlationId, request);
    }
}
