package io.tidemark.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.net.NetCounters.CloseReason;
import io.tidemark.broker.net.TestNetwork.ReceivedRequest;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.sim.SimulatedClock;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceDataCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

/** Tests the order of responses, the limits of a connection, and that it closes when a client violates them. */
class ClientConnectionTest {
    private static final NetLimits LIMITS = new NetLimits(1 << 20, 4 << 20, 0, 60_000, 30_000);
    private static final int MANY = Integer.MAX_VALUE;

    private static byte[] metadata(int correlationId) {
        return RawClient.frame(ApiKeys.METADATA, (short) 12, correlationId, new MetadataRequestData());
    }

    private static byte[] produce(int correlationId, int bytes) {
        byte[] records = new byte[bytes];
        Arrays.fill(records, (byte) correlationId);
        PartitionProduceData partition = new PartitionProduceData()
                .setRecords(MemoryRecords.readableRecords(ByteBuffer.wrap(records)));
        TopicProduceDataCollection topics = new TopicProduceDataCollection();
        topics.add(new TopicProduceData().setName("t").setPartitionData(List.of(partition)));
        return RawClient.frame(ApiKeys.PRODUCE, (short) 9, correlationId,
                new ProduceRequestData().setAcks((short) 1).setTimeoutMs(1000).setTopicData(topics));
    }

    private static void respond(ReceivedRequest receivedRequest) {
        receivedRequest.responder().respond(new MetadataResponseData());
    }

    @Test
    void responsesAreSentInTheOrderOfTheRequests() throws Exception {
        try (TestNetwork network = new TestNetwork(LIMITS, MANY); RawClient client = network.client()) {
            for (int i = 0; i < 5; i++)
                client.send(metadata(i));
            network.request(4);
            for (int i = 4; i >= 0; i--)
                respond(network.requests.get(i));
            for (int i = 0; i < 5; i++)
                assertThat(client.receiveCorrelationId()).isEqualTo(i);
            Waits.until("all memory is back", () -> network.memory.used() == 0);
        }
    }

    @Test
    void requestWithoutResponseDoesNotBlockOthers() throws Exception {
        try (TestNetwork network = new TestNetwork(LIMITS, MANY); RawClient client = network.client()) {
            client.send(metadata(1));
            client.send(metadata(2));
            respond(network.request(1));
            network.request(0).responder().respondNothing();
            assertThat(client.receiveCorrelationId()).isEqualTo(2);
        }
    }

    @Test
    void framesAreAssembledFromAnyPieces() throws Exception {
        try (TestNetwork network = new TestNetwork(LIMITS, MANY); RawClient client = network.client()) {
            byte[] large = produce(7, 100_000);
            int at = 0;
            for (int piece = 1; at < large.length; piece = piece * 2 + 1) {
                int end = Math.min(large.length, at + piece);
                client.send(Arrays.copyOfRange(large, at, end));
                at = end;
            }
            for (byte each : metadata(8))
                client.send(new byte[] {each});
            ProduceRequestData body = (ProduceRequestData) network.request(0).request().body();
            MemoryRecords records = (MemoryRecords) body.topicData().iterator().next().partitionData()
                    .getFirst().records();
            ByteBuffer bytes = records.buffer();
            assertThat(bytes.remaining()).isEqualTo(100_000);
            while (bytes.hasRemaining())
                assertThat(bytes.get()).isEqualTo((byte) 7);
            assertThat(network.request(1).request().correlationId()).isEqualTo(8);
            completeAll(network);
        }
    }

    private static void completeAll(TestNetwork network) {
        for (ReceivedRequest each : network.requests)
            each.responder().respondNothing();
        network.requests.clear();
    }

    @Test
    void invalidFrameClosesOnlyItsConnection() throws Exception {
        try (TestNetwork network = new TestNetwork(LIMITS, MANY); RawClient good = network.client()) {
            good.send(metadata(1));
            network.request(0);
            for (byte[] invalid : List.of(new byte[] {-1, -1, -1, -1}, new byte[] {127, 0, 0, 0},
                    "GET / HTTP/1.1\r\n\r\n".getBytes(java.nio.charset.StandardCharsets.US_ASCII),
                    new byte[] {0, 0, 0, 9, 0, 3, 0, 12, 0, 0, 0, 1, 99})) {
                try (RawClient bad = network.client()) {
                    bad.send(invalid);
                    assertThat(bad.isClosed()).isTrue();
                }
            }
            assertThat(network.counters.count(CloseReason.MALFORMED)).isEqualTo(4);
            respond(network.request(0));
            assertThat(good.receiveCorrelationId()).isEqualTo(1);
        }
    }

    @Test
    void unservedVersionClosesTheConnectionUnlessItIsApiVersions() throws Exception {
        try (TestNetwork network = new TestNetwork(LIMITS, MANY);
                RawClient client = network.client();
                RawClient other = network.client()) {
            client.send(new byte[] {0, 0, 0, 10, 0, 18, 0, 99, 0, 0, 0, 5, 0, 0});
            assertThat(client.receiveCorrelationId()).isEqualTo(5);
            other.send(new byte[] {0, 0, 0, 10, 0, 3, 0, 99, 0, 0, 0, 5, 0, 0});
            assertThat(other.isClosed()).isTrue();
            assertThat(network.counters.count(CloseReason.NOT_SERVED)).isEqualTo(1);
        }
    }

    @Test
    void pendingRequestsAreBounded() throws Exception {
        try (TestNetwork network = new TestNetwork(LIMITS, MANY); RawClient client = network.client()) {
            int sent = 3 * NetLimits.MAX_UNANSWERED;
            for (int i = 0; i < sent; i++)
                client.send(metadata(i));
            for (int i = 0; i < sent; i++) {
                respond(network.request(i));
                assertThat(client.receiveCorrelationId()).isEqualTo(i);
            }
        }
    }

    @Test
    void pausedConnectionHandlesNoRequestWithinAResponse() throws Exception {
        try (TestNetwork network = new TestNetwork(LIMITS, MANY, 1, new SimulatedClock());
                RawClient client = network.client()) {
            ByteArrayOutputStream frames = new ByteArrayOutputStream();
            for (int i = 0; i <= NetLimits.MAX_UNANSWERED; i++)
                frames.writeBytes(metadata(i));
            client.send(frames.toByteArray());
            network.request(NetLimits.MAX_UNANSWERED - 1);
            int handled = CompletableFuture.supplyAsync(() -> {
                respond(network.requests.getFirst());
                return network.requests.size();
            }, network.shard(0)).get();
            assertThat(handled).isEqualTo(NetLimits.MAX_UNANSWERED);
            network.request(NetLimits.MAX_UNANSWERED);
        }
    }

    @Test
    void busyConnectionYieldsToOthersOfItsShard() throws Exception {
        SimulatedClock clock = new SimulatedClock();
        try (TestNetwork network = new TestNetwork(LIMITS, MANY, 1, clock);
                RawClient first = network.client();
                RawClient busy = network.client();
                RawClient other = network.client()) {
            busy.send(metadata(0));
            other.send(metadata(0));
            network.request(1);
            CountDownLatch allHaveSent = new CountDownLatch(1);
            network.work = request -> {
                clock.advanceNanos(NetLimits.LONG_TURN_NANOS);
                if (request.correlationId() == 1)
                    await(allHaveSent);
            };
            first.send(metadata(1));
            network.request(2);
            busy.send(join(metadata(10), metadata(11), metadata(12), metadata(13)));
            other.send(metadata(20));
            allHaveSent.countDown();
            network.request(7);
            assertThat(network.requests.stream().skip(3).map(each -> each.request().correlationId()))
                    .containsExactly(10, 20, 11, 12, 13);
            completeAll(network);
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            if (!latch.await(20, TimeUnit.SECONDS))
                throw new AssertionError("nobody asked");
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static byte[] join(byte[]... frames) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] each : frames)
            all.writeBytes(each);
        return all.toByteArray();
    }

    @Test
    void requestsWaitInTheirSocketsWhenMemoryIsUsedUp() throws Exception {
        NetLimits limits = new NetLimits(100_000, 150_000, 0, 60_000, 30_000);
        try (TestNetwork network = new TestNetwork(limits, MANY);
                RawClient one = network.client();
                RawClient two = network.client()) {
            one.send(produce(1, 90_000));
            network.request(0);
            two.send(produce(2, 90_000));
            network.request(1);
            byte[] third = produce(3, 90_000);
            one.send(Arrays.copyOf(third, 10));
            one.send(Arrays.copyOfRange(third, 10, third.length));
            two.send(produce(4, 90_000));
            for (int i = 0; i < 4; i++)
                network.request(i).responder().respondNothing();
            assertThat(network.requests).hasSize(4);
            Waits.until("all memory is back", () -> network.memory.used() == 0);
        }
    }

    @Test
    void frameIsKeptUntilItsRequestIsDoneAfterDisconnect() throws Exception {
        try (TestNetwork network = new TestNetwork(LIMITS, MANY)) {
            try (RawClient client = network.client()) {
                client.send(produce(9, 50_000));
                client.send(metadata(10));
                network.request(1);
                network.request(1).responder().respondNothing();
            }
            Waits.until("the connection has ended", () -> network.ended.get() == 1);
            assertThat(network.memory.used()).isGreaterThan(50_000);
            network.request(0).responder().respondNothing();
            Waits.until("all memory is back", () -> network.memory.used() == 0);
        }
    }

    @Test
    void incompleteFrameTimesOut() throws Exception {
        NetLimits limits = new NetLimits(1 << 20, 4 << 20, 0, 50, 30_000);
        try (TestNetwork network = new TestNetwork(limits, MANY); RawClient client = network.client()) {
            client.send(Arrays.copyOf(produce(1, 90_000), 60_000));
            assertThat(client.isClosed()).isTrue();
            assertThat(network.counters.count(CloseReason.SLOW_FRAME)).isEqualTo(1);
            Waits.until("all memory is back", () -> network.memory.used() == 0);
        }
    }

    @Test
    void idleConnectionIsClosedUnlessARequestIsPending() throws Exception {
        NetLimits limits = new NetLimits(1 << 20, 4 << 20, 1000, 60_000, 30_000);
        try (TestNetwork network = new TestNetwork(limits, MANY); RawClient pending = network.client()) {
            pending.send(metadata(1));
            network.request(0);
            try (RawClient idle = network.client()) {
                assertThat(idle.isClosed()).isTrue();
            }
            assertThat(network.counters.count(CloseReason.IDLE)).isEqualTo(1);
            respond(network.request(0));
            assertThat(pending.receiveCorrelationId()).isEqualTo(1);
            assertThat(pending.isClosed()).as("in the end, when it has nothing to wait for").isTrue();
            assertThat(network.counters.count(CloseReason.IDLE)).isEqualTo(2);
        }
    }

    @Test
    void connectionAboveTheLimitIsClosed() throws Exception {
        try (TestNetwork network = new TestNetwork(LIMITS, 1)) {
            try (RawClient first = network.client()) {
                first.send(metadata(1));
                network.request(0);
                try (RawClient second = network.client()) {
                    assertThat(second.isClosed()).isTrue();
                }
                respond(network.request(0));
                assertThat(first.receiveCorrelationId()).isEqualTo(1);
            }
            Waits.until("the first one is gone", () -> network.counters.open() == 0);
            try (RawClient third = network.client()) {
                third.send(metadata(3));
                respond(network.request(1));
                assertThat(third.receiveCorrelationId()).isEqualTo(3);
            }
        }
    }

    @Test
    void nodeStatusIsAnsweredInItsTurnAndClosesTheConnectionIfMalformed() throws Exception {
        try (TestNetwork network = new TestNetwork(LIMITS, MANY); RawClient client = network.client()) {
            client.send(metadata(1));
            client.send(nodeStatus(2, NodeStatusRequest.newBuilder().addTopics("t").build().toByteArray()));
            respond(network.request(0));
            assertThat(client.receiveCorrelationId()).isEqualTo(1);
            ByteBuffer response = client.receive();
            assertThat(response.getInt()).isEqualTo(2);
            assertThat(NodeStatusResponse.parseFrom(response).getNotReadyBecauseList()).containsExactly("t");
            client.send(nodeStatus(3, new byte[] {0x12, 0x7f}));
            assertThat(client.isClosed()).isTrue();
            Waits.until("it is counted", () -> network.counters.count(CloseReason.MALFORMED) == 1);
            Waits.until("all memory is back", () -> network.memory.used() == 0);
        }
    }

    static byte[] nodeStatus(int correlationId, byte[] body) {
        return ByteBuffer.allocate(14 + body.length).putInt(10 + body.length).putShort(NodeStatusApi.KEY)
                .putShort(NodeStatusApi.VERSION).putInt(correlationId).putShort((short) -1).put(body).array();
    }
}
