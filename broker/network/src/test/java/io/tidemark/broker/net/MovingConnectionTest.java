package io.tidemark.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.net.TestNetwork.ReceivedRequest;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.tls.TestAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Connections that move to the next shard as often as they can. */
class MovingConnectionTest {

    private static final TestAuthority AUTHORITY = new TestAuthority("authority");
    private static final NetLimits LIMITS = new NetLimits(1 << 20, 4 << 20, 0, 60_000, 30_000);
    private static final int SHARDS = 3;
    private static final int REQUESTS = 400;
    private static final int IN_FLIGHT = 10;

    private final AtomicInteger moves = new AtomicInteger();
    private volatile Thread lastThread = Thread.currentThread();

    @TempDir
    Path directory;

    /** Java's engine serves the listener with a chosen cipher suite. */
    @ParameterizedTest
    @CsvSource({"PLAINTEXT, ''", "SSL, ''", "SSL, ssl.cipher.suites=TLS_AES_128_GCM_SHA256"})
    void requestsAndResponsesInFlightKeepTheirOrder(String protocol, String settings) throws Exception {
        try (TestNetwork network = listen(protocol, settings);
                RawClient client = protocol.equals("SSL")
                        ? new TlsClient(AUTHORITY, null).connect(network.port())
                        : network.client()) {
            network.work = request -> {
                ReceivedRequest last = network.requests.getLast();
                network.shard(request.correlationId() % SHARDS).execute(() -> last.responder()
                        .respond(new MetadataResponseData().setClusterId(padding(request.correlationId()))));
            };
            for (int i = 0; i < REQUESTS + IN_FLIGHT; i++) {
                if (i < REQUESTS)
                    client.send(metadata(i));
                if (i >= IN_FLIGHT)
                    assertThat(client.receiveCorrelationId()).isEqualTo(i - IN_FLIGHT);
            }

            assertThat(moves).hasValueGreaterThan(SHARDS);
            Waits.until("all memory is back", () -> network.memory.used() == 0);
        }
    }

    @Test
    void tasksAndTimersFollowTheConnection() throws Exception {
        try (TestNetwork network = listen("PLAINTEXT", ""); RawClient client = network.client()) {
            client.send(metadata(0));
            ClientConnection connection = network.request(0).connection();
            List<Integer> order = new ArrayList<>();
            AtomicInteger timersInShard = new AtomicInteger();
            for (int i = 0; i < REQUESTS; i++) {
                int number = i;
                CompletableFuture<Boolean> ran = new CompletableFuture<>();
                connection.shard().execute(() -> {
                    connection.shard().schedule(1,
                            () -> timersInShard.addAndGet(connection.shard().inShard() ? 1 : 0));
                    network.sender.accept(connection);
                    ran.complete(order.add(number));
                });
                if (i % IN_FLIGHT == 0)
                    ran.get();
            }

            Waits.until("all timers have run", () -> timersInShard.get() == REQUESTS);
            assertThat(order).isEqualTo(IntStream.range(0, REQUESTS).boxed().toList());
            assertThat(moves).hasValueGreaterThan(SHARDS);
            network.request(0).responder().respondNothing();
        }
    }

    @Test
    void aConnectionThatClosesAtAnyMomentOfAMoveEndsOnce() throws Exception {
        try (TestNetwork network = listen("PLAINTEXT", "")) {
            for (int i = 0; i < REQUESTS; i++) {
                CompletableFuture<Boolean> received = new CompletableFuture<>();
                network.work = _ -> received.complete(true);
                try (RawClient client = network.client()) {
                    client.send(metadata(0));
                    received.get();
                    if (i % 2 == 0)
                        network.closeConnections();
                }
            }
            network.requests.forEach(each -> each.responder().respondNothing());

            Waits.until("all have ended",
                    () -> network.ended.get() == REQUESTS && network.connectionCount() == 0);
            for (int i = 0; i < SHARDS; i++) {
                Shard shard = network.shard(i);
                assertThat(CompletableFuture
                        .supplyAsync(() -> network.counters.clientsOf(shard).open().size(), shard)
                        .get()).isZero();
            }
        }
    }

    private TestNetwork listen(String protocol, String settings) throws IOException {
        SkippingClock clock = new SkippingClock();
        TestNetwork network = new TestNetwork(LIMITS, Integer.MAX_VALUE, SHARDS, clock, """
                listeners=%1$s://127.0.0.1:0
                inter.broker.listener.name=%1$s
                listener.security.protocol.map=%1$s:%1$s,CONTROLLER:PLAINTEXT
                """.formatted(protocol) + AUTHORITY.settings(directory, AUTHORITY.issue("CN=node"))
                + settings);
        network.sender = connection -> {
            if (!Thread.currentThread().equals(lastThread))
                moves.incrementAndGet();
            lastThread = Thread.currentThread();
            clock.skippedMs.addAndGet(1_000);
            int host = IntStream.range(0, SHARDS).filter(each -> network.shard(each).inShard()).sum();
            for (int vote = 0; vote < 32; vote++)
                connection.uses(network.shard((host + 1) % SHARDS));
        };
        return network;
    }

    private static byte[] metadata(int correlationId) {
        return RawClient.frame(padding(correlationId), ApiKeys.METADATA, (short) 12, correlationId,
                new MetadataRequestData());
    }

    /** Most frames take several reads, and a reservation. */
    private static String padding(int correlationId) {
        return "x".repeat(correlationId % 4 * 10_000);
    }

    /** Skips the stay between two moves, which is measured in milliseconds, and no timeout. */
    private static final class SkippingClock implements Clock {

        private final AtomicLong skippedMs = new AtomicLong();

        @Override
        public long monotonicMs() {
            return SystemClock.INSTANCE.monotonicMs() + skippedMs.get();
        }

        @Override
        public long monotonicNanos() {
            return SystemClock.INSTANCE.monotonicNanos();
        }

        @Override
        public long wallMs() {
            return SystemClock.INSTANCE.wallMs();
        }
    }
}
