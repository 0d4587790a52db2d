package io.tidemark.broker.api.records;

import static io.tidemark.broker.api.TestRequests.BY_NAME_VERSION;
import static io.tidemark.broker.api.TestRequests.T0;
import static io.tidemark.broker.api.TestRequests.part;
import static io.tidemark.broker.api.TestRequests.produce;
import static io.tidemark.broker.api.TestRequests.to;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.net.RawClient;
import io.tidemark.broker.net.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test begins with a partition whose window is full, on a broker with memory for one write of each size. */
class HeldBackProduceTest {
    private static final int WINDOW = 5;

    @TempDir
    private Path root;
    private TestBroker broker;
    private RawClient loader;
    private Uuid id;

    @BeforeEach
    void fillTheWindow() throws Exception {
        broker = new TestBroker(root, "queued.max.request.bytes=1100000", "socket.request.max.bytes=1100000");
        id = broker.topicOn("t", TestBroker.SELF, TestBroker.OTHER);
        broker.setOnTopic("t", "min.insync.replicas", "2");
        loader = broker.connect();
        for (int i = 0; i < WINDOW; i++)
            load(i);
        Waits.until("the frames are freed before their responses",
                () -> broker.endOf("t", 0) == WINDOW && broker.requestBytes() == 0);
    }

    @AfterEach
    void stop() throws IOException {
        loader.close();
        broker.close();
    }

    /** The loader is idempotent, so its connection may have more than a megabyte in progress. */
    private void load(int sequence) throws IOException {
        send(loader, -1, MemoryRecords.withIdempotentRecords(Compression.NONE, 1, (short) 0, sequence,
                new SimpleRecord(T0, new byte[1_000_000])));
    }

    private void send(RawClient client, int acks, int bytes) throws IOException {
        send(client, acks,
                MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(T0, new byte[bytes])));
    }

    private void send(RawClient client, int acks, MemoryRecords records) throws IOException {
        client.send(
                broker.frame(ApiKeys.PRODUCE, BY_NAME_VERSION, produce(acks, to("t", id, part(0, records)))));
    }

    private void followerReaches(long offset) throws Exception {
        broker.awaitSynced("t", 0, offset);
        FetchResponseData response = broker.sendAndReceive(ApiKeys.FETCH, BY_NAME_VERSION,
                new FetchRequestData().setReplicaId(TestBroker.OTHER).setTopics(List.of(new FetchTopic()
                        .setTopic("t").setPartitions(List.of(new FetchPartition().setFetchOffset(offset))))));
        assertThat(response.responses().getFirst().partitions().getFirst().highWatermark()).isEqualTo(offset);
    }

    @Test
    void followerIsServedWhileHeldWritesFillTheMemory() throws Exception {
        try (RawClient other = broker.connect()) {
            load(WINDOW);
            send(other, -1, 120_000);
            Waits.until("the memory is full", () -> broker.requestBytes() > 1_100_000);
            assertThat(broker.endOf("t", 0)).isEqualTo(WINDOW);

            followerReaches(WINDOW);
            followerReaches(WINDOW + 2);
            for (int i = 0; i < WINDOW; i++)
                assertThat(receiveOffset(loader)).isEqualTo(i);
            assertThat(List.of(receiveOffset(loader), receiveOffset(other)))
                    .containsExactlyInAnyOrder((long) WINDOW, WINDOW + 1L);
        }
    }

    private long receiveOffset(RawClient client) throws Exception {
        ProduceResponseData response = broker.receive(client, ApiKeys.PRODUCE, BY_NAME_VERSION);
        return response.responses().iterator().next().partitionResponses().getFirst().baseOffset();
    }

    @Test
    void heldWriteIsDroppedWhenItsConnectionCloses() throws Exception {
        try (RawClient client = broker.connect()) {
            send(client, -1, 50_000);
            Waits.until("it is held back", () -> broker.requestBytes() > 0);
        }
        Waits.until("it is dropped", () -> broker.requestBytes() == 0);
        followerReaches(WINDOW);
        assertThat(broker.endOf("t", 0)).isEqualTo(WINDOW);
    }

    @Test
    void writeThatKeepsItsAcksZeroDoesNotWaitForTheFollowers() throws Exception {
        broker.setOnTopic("t", "min.acks", "0");
        long heldBeforeMs = heldMs();
        try (RawClient client = broker.connect()) {
            send(client, 0, 500_000);
            Waits.until("it is appended", () -> broker.endOf("t", 0) > WINDOW);
        }
        assertThat(heldMs()).isEqualTo(heldBeforeMs);
    }

    @Test
    void writeThatKeepsItsAcksOneIsAnsweredAlthoughTheWindowIsFull() throws Exception {
        broker.setOnBrokers("min.acks", "1");
        try (RawClient client = broker.connect()) {
            send(client, 1, 500_000);
            assertThat(receiveOffset(client)).isEqualTo(WINDOW);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void byDefaultEveryWriteWaitsForTheWindow(int acks) throws Exception {
        long heldBeforeMs = heldMs();
        try (RawClient client = broker.connect()) {
            send(client, acks, 500_000);
            while (heldMs() == heldBeforeMs && broker.endOf("t", 0) == WINDOW)
                Thread.onSpinWait();
            assertThat(broker.endOf("t", 0)).isEqualTo(WINDOW);
            followerReaches(WINDOW);
            Waits.until("its frame is freed before the commit",
                    () -> broker.endOf("t", 0) == WINDOW + 1 && broker.requestBytes() == 0);
        }
    }

    @Test
    void byDefaultTheResponseToAcksOneWaitsForTheCommit() throws Exception {
        followerReaches(WINDOW);
        try (RawClient client = broker.connect()) {
            assertThat(errorWithin(200, client, 1)).isEqualTo(Errors.REQUEST_TIMED_OUT);
            send(client, 1, 100);
            followerReaches(WINDOW + 2);
            assertThat(receiveOffset(client)).isEqualTo(WINDOW + 1);
        }
    }

    @Test
    void heldWriteFailsWithinItsTimeoutAndIsNotAppended() throws Exception {
        try (RawClient client = broker.connect()) {
            assertThat(errorWithin(200, client, -1)).isEqualTo(Errors.REQUEST_TIMED_OUT);
        }
        followerReaches(WINDOW);
        assertThat(broker.endOf("t", 0)).isEqualTo(WINDOW);
    }

    private Errors errorWithin(int timeoutMs, RawClient client, int acks) throws Exception {
        MemoryRecords records = MemoryRecords.withRecords(Compression.NONE,
                new SimpleRecord(T0, new byte[100]));
        client.send(broker.frame(ApiKeys.PRODUCE, BY_NAME_VERSION,
                produce(acks, to("t", id, part(0, records))).setTimeoutMs(timeoutMs)));
        ProduceResponseData response = broker.receive(client, ApiKeys.PRODUCE, BY_NAME_VERSION);
        return Errors
                .forCode(response.responses().iterator().next().partitionResponses().getFirst().errorCode());
    }

    private long heldMs() throws Exception {
        CompletableFuture<List<Long>> held = new CompletableFuture<>();
        broker.host.collect(shard -> List.of(shard.partitions().getFirst().backpressure().heldMs()),
                held::complete);
        return held.get(10, TimeUnit.SECONDS).getFirst();
    }

    @Test
    void writesWithoutAcksAreAppendedAlthoughTheirConnectionHasClosed() throws Exception {
        try (RawClient client = broker.connect()) {
            for (int i = 0; i < 200; i++)
                send(client, 0, 100);
        }
        for (int offset = WINDOW; offset <= WINDOW + 200; offset += 20)
            followerReaches(offset);
    }
}
