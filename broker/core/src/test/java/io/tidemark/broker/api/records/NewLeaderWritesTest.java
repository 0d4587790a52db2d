package io.tidemark.broker.api.records;

import static io.tidemark.broker.api.TestRequests.T0;
import static io.tidemark.broker.api.TestRequests.error;
import static io.tidemark.broker.api.TestRequests.part;
import static io.tidemark.broker.api.TestRequests.produce;
import static io.tidemark.broker.api.TestRequests.records;
import static io.tidemark.broker.api.TestRequests.to;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.net.RawClient;
import io.tidemark.broker.net.Waits;
import io.tidemark.replication.log.Batches;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes that reach a leader before a slow disk has created its log. */
class NewLeaderWritesTest {
    private static final int OLD_VERSION = 7;
    private static final int NEW_VERSION = 9;

    private final TestBroker broker;
    private final Uuid ready;
    private final Uuid slow;

    NewLeaderWritesTest(@TempDir Path root) throws Exception {
        broker = new TestBroker(root, "min.acks=0"); // no follower fetches
        ready = broker.topic("ready", 1);
        broker.blockIo();
        slow = broker.topicWithoutLog("slow", TestBroker.SELF, TestBroker.OTHER);
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {OLD_VERSION, NEW_VERSION})
    void writesAreAppendedInOrderWhenTheLogIsOpen(int version) throws Exception {
        try (RawClient client = broker.connect()) {
            sendAndAwaitArrival(client, version, 1, 3);
            broker.unblockIo();
            for (int i = 0; i < 3; i++) {
                PartitionProduceResponse response = receive(client, version);
                assertThat(error(response)).isEqualTo(Errors.NONE);
                assertThat(response.baseOffset()).isEqualTo(i);
            }
        }
    }

    @Test
    void writesWithoutAcksAreKeptAlthoughTheirClientHasLeft() throws Exception {
        try (RawClient client = broker.connect()) {
            sendAndAwaitArrival(client, NEW_VERSION, 0, 3);
        }
        broker.unblockIo();
        Waits.until("the log is open", () -> broker.host.pendingOpenings().partitions().findAny().isEmpty());
        Waits.until("they are appended", () -> broker.endOf("slow", 0) == 3);
    }

    @Test
    void idempotentProducerIsToldToRetry() throws Exception {
        try (RawClient client = broker.connect()) {
            MemoryRecords batch = MemoryRecords
                    .readableRecords(Batches.idempotent(7, (short) 0, 0, T0, new byte[1]));
            client.send(broker.frame(ApiKeys.PRODUCE, NEW_VERSION,
                    produce(-1, to("slow", slow, part(0, batch))).setTimeoutMs(Integer.MAX_VALUE)));
            assertThat(error(receive(client, NEW_VERSION))).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        }
    }

    @Test
    void writeIsRefusedWithinItsTimeout() throws Exception {
        try (RawClient client = broker.connect()) {
            client.send(broker.frame(ApiKeys.PRODUCE, NEW_VERSION,
                    produce(1, to("slow", slow, part(0, records(T0)))).setTimeoutMs(200)));
            assertThat(error(receive(client, NEW_VERSION))).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        }
    }

    @Test
    void waitingWriteIsRefusedWhenAnotherBrokerLeads() throws Exception {
        try (RawClient client = broker.connect()) {
            sendAndAwaitArrival(client, OLD_VERSION, 1, 1);
            broker.reassign(slow, List.of(TestBroker.OTHER, TestBroker.SELF));
            assertThat(error(receive(client, OLD_VERSION))).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        }
    }

    /** A last write, to the other topic, shows that the shard has seen the earlier ones. */
    private void sendAndAwaitArrival(RawClient client, int version, int acks, int writes) throws Exception {
        for (int i = 0; i < writes; i++)
            client.send(broker.frame(ApiKeys.PRODUCE, version,
                    produce(acks, to("slow", slow, part(0, records(T0))))));
        client.send(broker.frame(ApiKeys.PRODUCE, version,
                produce(acks, to("ready", ready, part(0, records(T0))))));
        Waits.until("they have arrived", () -> broker.endOf("ready", 0) == 1);
    }

    private PartitionProduceResponse receive(RawClient client, int version) throws IOException {
        ProduceResponseData response = broker.receive(client, ApiKeys.PRODUCE, version);
        return response.responses().iterator().next().partitionResponses().getFirst();
    }
}
