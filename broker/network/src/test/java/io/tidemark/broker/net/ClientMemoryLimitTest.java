package io.tidemark.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.DefaultFileRegion;
import io.tidemark.broker.net.NetCounters.CloseReason;
import io.tidemark.broker.net.memory.FrameMemory;
import io.tidemark.common.system.SystemClock;
import io.tidemark.sim.SimulatedScheduler;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceDataCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

/** Tests the limits on memory that idle clients hold, and that other clients are still served. */
class ClientMemoryLimitTest {
    private static final NetLimits LIMITS = new NetLimits(1 << 20, 4 << 20, 0, 60_000, 30_000);
    private static final int MANY = Integer.MAX_VALUE;
    private static final int TOPICS = 2_000;
    private static final int NAME_BYTES = 10_000;

    private static byte[] metadata(int correlationId) {
        return RawClient.frame(ApiKeys.METADATA, (short) 12, correlationId, new MetadataRequestData());
    }

    private static byte[] produce(int correlationId, int bytes) {
        PartitionProduceData partition = new PartitionProduceData()
                .setRecords(MemoryRecords.readableRecords(ByteBuffer.allocate(bytes)));
        TopicProduceDataCollection topics = new TopicProduceDataCollection();
        topics.add(new TopicProduceData().setName("t").setPartitionData(List.of(partition)));
        return RawClient.frame(ApiKeys.PRODUCE, (short) 9, correlationId,
                new ProduceRequestData().setAcks((short) 1).setTimeoutMs(1000).setTopicData(topics));
    }

    /** Returns a response that is larger than the kernel's socket buffers. */
    private static MetadataResponseData hugeResponse() {
        MetadataResponseData response = new MetadataResponseData();
        for (int i = 0; i < TOPICS; i++)
            response.topics().add(new MetadataResponseTopic().setName(i + "x".repeat(NAME_BYTES)));
        return response;
    }

    @Test
    void pendingRequestsOfOneReadAreBounded() throws Exception {
        try (TestNetwork network = new TestNetwork(LIMITS, MANY); RawClient client = network.client()) {
            int sent = 4 * NetLimits.MAX_UNANSWERED;
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            for (int i = 0; i < sent; i++)
                all.writeBytes(metadata(i));
            client.send(all.toByteArray());
            network.request(NetLimits.MAX_UNANSWERED - 1);
            for (int i = 0; i < sent; i++) {
                network.request(i).responder().respond(new MetadataResponseData());
                assertThat(network.requests).hasSizeLessThanOrEqualTo(i + 1 + NetLimits.MAX_UNANSWERED);
                assertThat(client.receiveCorrelationId()).isEqualTo(i);
            }
            Waits.until("all memory is back", () -> network.memory.used() == 0);
        }
    }

    @Test
    void clientThatDoesNotReadGetsNoSecondResponse() throws Exception {
        try (TestNetwork network = new TestNetwork(LIMITS, MANY); RawClient client = network.client()) {
            client.send(metadata(0));
            network.request(0).responder().respond(hugeResponse());
            Waits.until("it waits to be read", () -> network.unsent.total() > 0);
            client.send(metadata(1));
            client.send(metadata(2));
            Waits.until("it is closed", () -> network.counters.count(CloseReason.NOT_READING) == 1);
            assertThat(network.requests).hasSize(1);
        }
    }

    @Test
    void clientsWithUnreadResponsesAreClosedAndOthersServed() throws Exception {
        try (TestNetwork network = new TestNetwork(LIMITS, MANY);
                RawClient one = network.client();
                RawClient two = network.client();
                RawClient good = network.client()) {
            one.send(metadata(1));
            network.request(0).responder().respond(hugeResponse());
            two.send(metadata(2));
            network.request(1).responder().respond(hugeResponse());
            good.send(metadata(3));
            network.request(2).responder().respond(new MetadataResponseData());
            assertThat(good.receiveCorrelationId()).isEqualTo(3);
            Waits.until("both are gone", () -> network.counters.count(CloseReason.NOT_READING) == 2);
            assertThat(network.unsent.total()).isZero();
            assertThat(network.unsent.isExceeded()).isFalse();
        }
    }

    @Test
    void incompleteFramesAreEvictedForCompleteOnes() throws Exception {
        NetLimits limits = new NetLimits(100_000, 200_000, 0, 60_000, 30_000);
        try (TestNetwork network = new TestNetwork(limits, MANY, 1, SystemClock.INSTANCE);
                RawClient one = network.client();
                RawClient two = network.client();
                RawClient good = network.client()) {
            one.send(Arrays.copyOf(produce(1, 90_000), 85_000));
            two.send(Arrays.copyOf(produce(2, 90_000), 85_000));
            Waits.until("one of them is gone", () -> network.counters.count(CloseReason.SLOW_FRAME) == 1);
            good.send(produce(3, 90_000));
            network.request(0).responder().respondNothing();
            assertThat(network.requests.getFirst().request().correlationId()).isEqualTo(3);
        }
    }

    /** Small writes have 400 kB, and four of the slow frames use up their user's share. */
    @Test
    void firstFramesOfSlowConnectionsMakeWayAndStillArrive() throws Exception {
        NetLimits limits = new NetLimits(100_000, 3_200_000, 0, 60_000, 30_000);
        List<RawClient> slow = new ArrayList<>();
        try (TestNetwork network = new TestNetwork(limits, MANY, 1, SystemClock.INSTANCE);
                RawClient fast = network.client()) {
            byte[] frame = produce(1, 90_000);
            for (int i = 0; i < 5; i++)
                slow.add(network.client());
            // Loads the classes now, since the slow frames count as stalled after a second.
            fast.send(frame);
            network.request(0).responder().respondNothing();
            for (RawClient each : slow)
                each.send(Arrays.copyOf(frame, 10_000));
            Waits.until("one keeps only what it has sent",
                    () -> network.memory.used() == 4L * (frame.length - Integer.BYTES) + 10_000);
            fast.send(frame);
            network.request(1).responder().respondNothing();

            for (RawClient each : slow)
                each.send(Arrays.copyOfRange(frame, 10_000, frame.length));
            for (int i = 0; i < slow.size(); i++)
                network.request(2 + i).responder().respondNothing();
            Waits.until("all memory is back", () -> network.memory.used() == 0);
        } finally {
            for (RawClient each : slow)
                each.close();
        }
    }

    /** One frame of 90 kB uses up a user's share of the 100 kB for small writes. */
    @Test
    void connectionThatHasSentSlowlyLeavesItsUsersMemoryToOthers() throws Exception {
        NetLimits limits = new NetLimits(100_000, 800_000, 0, 60_000, 30_000);
        try (TestNetwork network = new TestNetwork(limits, MANY, 1, SystemClock.INSTANCE);
                RawClient slow = network.client();
                RawClient other = network.client();
                RawClient fast = network.client()) {
            byte[] frame = produce(1, 90_000);
            slow.send(Arrays.copyOf(frame, 50_000));
            Waits.until("it has memory", () -> network.memory.used() > 0);
            CompletableFuture<Boolean> checked = new CompletableFuture<>();
            network.shard(0).execute(
                    () -> network.shard(0).schedule(3 * NetLimits.PACE_CHECK_MS,
                            () -> network.shard(0).schedule(NetLimits.PARTIAL_GRACE_MS,
                                    () -> checked.complete(true))));
            checked.get();
            slow.send(Arrays.copyOfRange(frame, 50_000, frame.length));
            network.request(0).responder().respondNothing();
            Waits.until("all memory is back", () -> network.memory.used() == 0);

            other.send(Arrays.copyOf(frame, 50_000));
            Waits.until("another slow frame has the share", () -> network.memory.used() > 0);
            fast.send(frame);
            network.request(1).responder().respondNothing();
            slow.send(produce(2, 30_000));
            assertThat(slow.staysSilentFor(50)).isTrue();
            fast.send(produce(3, 30_000));
            assertThat(network.request(2).request().correlationId()).isEqualTo(3);
            other.send(Arrays.copyOfRange(frame, 50_000, frame.length));
            for (int i = 2; i <= 4; i++)
                network.request(i).responder().respondNothing();
            assertThat(network.counters.count(CloseReason.SLOW_FRAME)).isZero();
        }
    }

    @Test
    void connectionWithUnwrittenRecordsIsNotReadUntilTheyAreWritten() throws Exception {
        NetLimits limits = new NetLimits(2 << 20, 128 << 20, 0, 60_000, 30_000);
        try (TestNetwork network = new TestNetwork(limits, MANY); RawClient client = network.client()) {
            client.send(produce(1, NetLimits.MAX_UNWRITTEN_BYTES));
            client.send(produce(2, 10));
            network.request(0);
            assertThat(client.staysSilentFor(200)).isTrue();
            assertThat(network.requests).hasSize(1);

            network.request(0).responder().releaseFrame();
            network.request(1).responder().respondNothing();
            network.request(0).responder().respondNothing();
        }
    }

    @Test
    void connectionWithABacklogLeavesScarceMemoryToOthers() throws Exception {
        // The first frame takes a little more than half of the memory for small writes.
        int bytes = NetLimits.MAX_UNWRITTEN_BYTES_IF_SCARCE;
        NetLimits limits = new NetLimits(2 << 20, 16L * bytes, 0, 60_000, 30_000);
        try (TestNetwork network = new TestNetwork(limits, MANY); RawClient client = network.client()) {
            client.send(produce(1, bytes));
            client.send(produce(2, 10));
            network.request(0);
            assertThat(client.staysSilentFor(200)).isTrue();
            assertThat(network.requests).hasSize(1);

            network.request(0).responder().releaseFrame();
            network.request(1).responder().respondNothing();
            network.request(0).responder().respondNothing();
        }
    }

    @Test
    void heartbeatsAndBrokersDoNotWaitForTheUnreadResponsesOfOthers() throws Exception {
        try (TestNetwork network = new TestNetwork(LIMITS, MANY);
                RawClient broker = network.client();
                RawClient member = network.client()) {
            network.sender = connection -> connection.identity().markAsBroker();
            broker.send(metadata(0));
            network.request(0);
            network.sender = _ -> {};
            ClientMemoryLimit.Share unread = network.unsent.share(() -> "slow", () -> {});
            unread.set(2 << 20, 0);

            member.send(RawClient.frame(ApiKeys.HEARTBEAT, (short) 4, 1, new HeartbeatRequestData()));
            member.send(metadata(3));
            assertThat(network.request(1).request().correlationId()).isEqualTo(1);
            broker.send(metadata(2));
            assertThat(network.request(2).request().correlationId()).isEqualTo(2);
            unread.set(0, 0);
            assertThat(network.request(3).request().correlationId()).isEqualTo(3);
        }
    }

    @Test
    void userWhoFillsTheHeapNeitherKeepsOthersOutNorGetsThemClosed() {
        var shard = new SimulatedScheduler(1).process("broker").shard("shard");
        RequestMemory memory = new RequestMemory(new FrameMemory(1, List.of(shard), List.of()), 64 << 20);
        List<String> closed = new ArrayList<>();
        memory.decoded().share(() -> "shop", () -> closed.add("shop")).set(100_000, 0);
        memory.decoded().share(() -> "greedy", () -> closed.add("greedy")).set(16 << 20, 1);

        assertThat(memory.hasHeapFor(100_000, "greedy", false)).isFalse();
        assertThat(memory.hasHeapFor(100_000, "shop", false)).isTrue();
        memory.decoded().closeStalled(shard, 2_000_000_000L);
        assertThat(closed).containsExactly("greedy");
    }

    @Test
    void fileRegionsCountForWritability() {
        DefaultFileRegion region = new DefaultFileRegion(new File("none"), 0, 1 << 20);
        assertThat(ResponseSizeEstimator.INSTANCE.newHandle().size(region))
                .isEqualTo(ResponseSizeEstimator.FILE_REGION_BYTES);
    }
}
