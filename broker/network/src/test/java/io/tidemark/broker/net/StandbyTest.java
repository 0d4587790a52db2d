package io.tidemark.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.net.TestNetwork.ReceivedRequest;
import io.tidemark.common.system.SystemClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks what happens to the connections of a listener while its only shard is stuck. */
@Timeout(30)
class StandbyTest {
    private static final NetLimits LIMITS = new NetLimits(1 << 20, 16 << 20, 600_000, 600_000, 30_000);

    private final BlockedThreads blocked = new BlockedThreads();
    private TestNetwork network;
    private int requests;

    @BeforeEach
    void start() throws IOException {
        network = new TestNetwork(LIMITS, Integer.MAX_VALUE, 1, SystemClock.INSTANCE);
    }

    @AfterEach
    void stop() {
        blocked.releaseAll();
        network.close();
    }

    private void blockShard() {
        blocked.blockOneOf(network.shard(0));
    }

    private ReceivedRequest send(RawClient client) throws Exception {
        client.send(RawClient.frame(ApiKeys.METADATA, (short) 1, requests, new MetadataRequestData()));
        return network.request(requests++);
    }

    private void answer(ReceivedRequest request, RawClient client) throws IOException {
        request.responder().respond(new MetadataResponseData());
        assertThat(client.receive().getInt()).isEqualTo(request.request().header().correlationId());
    }

    private ClientConnection exchange(RawClient client) throws Exception {
        ReceivedRequest request = send(client);
        answer(request, client);
        return request.connection();
    }

    private void evict() {
        network.evict(new ClientEviction(network.shard(0)::equals));
    }

    @Test
    void newConnectionIsServedAndGoesToTheShardAfterwardsWithItsPendingRequest() throws Exception {
        blockShard();
        network.divert();
        try (RawClient client = network.client()) {
            ClientConnection connection = exchange(client);
            assertThat(connection.shard().host()).isEqualTo(network.hosts.standby());
            ReceivedRequest pending = send(client);

            blocked.releaseAll();
            network.hosts.setAnyShardStuck(false);
            Waits.until("it is on the shard", () -> connection.shard().host().equals(network.shard(0)));
            answer(pending, client);
            exchange(client);
        }
    }

    @Test
    void connectionThatWaitsForTheStuckShardIsTakenOnlyOnce() throws Exception {
        blockShard();
        int tasks = network.pendingTasks(0);
        try (RawClient client = network.client()) {
            Waits.until("it is offered to the shard", () -> network.pendingTasks(0) > tasks);
            network.divert();
            exchange(client);

            blocked.releaseAll();
            CompletableFuture.runAsync(() -> {}, network.shard(0)).join();
            exchange(client);
            assertThat(network.counters.accepted()).isOne();
        }
    }

    @Test
    void connectionDoesNotFollowItsPartitionsToTheStuckShard() throws Exception {
        blockShard();
        network.divert();
        network.sender = connection -> connection.uses(network.shard(0));
        try (RawClient client = network.client()) {
            for (int i = 0; i < 100; i++)
                assertThat(exchange(client).shard().host()).isEqualTo(network.hosts.standby());
        }
    }

    @Test
    void onlyTheWritesInAnEvictedConnectionAreStillHandled() throws Exception {
        try (RawClient client = network.client()) {
            exchange(client);
            blockShard();
            client.send(RawClient.frame(ApiKeys.DELETE_TOPICS, (short) 1, 1, new DeleteTopicsRequestData()));
            client.send(RawClient.frame(ApiKeys.PRODUCE, (short) 3, 2, new ProduceRequestData()));
            evict();
            assertThat(client.isClosed()).isTrue();
        }
        blocked.releaseAll();
        Waits.until("it is closed", () -> network.ended.get() == 1);
        assertThat(network.requests).extracting(each -> each.request().header().requestApiKey())
                .containsExactly(ApiKeys.METADATA.id, ApiKeys.PRODUCE.id);
        assertThat(network.requests.getLast().connection().isDisconnected()).isTrue();
    }

    @Test
    void firstWriteOfAClientThatHasLeftIsHandledAfterALongTurn() throws Exception {
        try (RawClient client = network.client()) {
            exchange(client);
            blockShard();
            client.send(RawClient.frame(ApiKeys.METADATA, (short) 1, 1, new MetadataRequestData()));
            client.send(RawClient.frame(ApiKeys.PRODUCE, (short) 3, 2, new ProduceRequestData()));
        }
        network.sender = _ -> {
            long endNanos = System.nanoTime() + NetLimits.LONG_TURN_NANOS;
            while (System.nanoTime() <= endNanos) Thread.onSpinWait();
        };
        blocked.releaseAll();
        Waits.until("it is closed", () -> network.ended.get() == 1);
        assertThat(network.requests).extracting(each -> each.request().header().requestApiKey())
                .endsWith(ApiKeys.PRODUCE.id);
    }

    @Test
    void evictedConnectionIsClosedIfItsClientKeepsItOpen() throws Exception {
        try (RawClient client = network.client()) {
            exchange(client);
            blockShard();
            network.evict(new ClientEviction(network.shard(0)::equals, /* maxDrainMs= */ 50));
            blocked.releaseAll();
            Waits.until("it is closed", () -> network.connectionCount() == 0);
        }
    }

    @Test
    void repeatedEvictionsGiveTheStuckShardNoFurtherTasks() throws Exception {
        try (RawClient client = network.client()) {
            exchange(client);
            blockShard();
            evict();
            int tasks = network.pendingTasks(0);
            evict();
            assertThat(network.pendingTasks(0)).isEqualTo(tasks);
        }
    }

    @Test
    void onlyWaitingClientsOfTheStandbyAreEvicted() throws Exception {
        blockShard();
        network.divert();
        try (RawClient idle = network.client(); RawClient waiting = network.client()) {
            exchange(idle);
            send(waiting);
            evict();
            assertThat(waiting.isClosed()).isTrue();
            // The idle client must not begin a request before the standby has looked at it.
            CompletableFuture.runAsync(() -> {}, network.hosts.standby()).join();
            exchange(idle);
        }
    }

    @Test
    void clientThatHasResetItsConnectionDuringTheStallIsNoError() throws Exception {
        try (Socket gone = new Socket(InetAddress.getLoopbackAddress(), network.port())) {
            Waits.until("it is connected", () -> network.connectionCount() == 1);
            blockShard();
            gone.setSoLinger(true, 0);
        }
        evict();
        blocked.releaseAll();
        Waits.until("it is closed", () -> network.connectionCount() == 0);
    }
}
