package io.tidemark.broker.api.records;

import static io.tidemark.broker.api.TestRequests.BY_ID_VERSION;
import static io.tidemark.broker.api.TestRequests.BY_NAME_VERSION;
import static io.tidemark.broker.api.TestRequests.T0;
import static io.tidemark.broker.api.TestRequests.bytes;
import static io.tidemark.broker.api.TestRequests.error;
import static io.tidemark.broker.api.TestRequests.idempotent;
import static io.tidemark.broker.api.TestRequests.part;
import static io.tidemark.broker.api.TestRequests.produce;
import static io.tidemark.broker.api.TestRequests.records;
import static io.tidemark.broker.api.TestRequests.to;
import static io.tidemark.broker.api.TestRequests.transactional;
import static io.tidemark.broker.api.TestRequests.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.net.RawClient;
import io.tidemark.broker.net.Waits;
import io.tidemark.common.system.SystemClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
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

/** Expects the responses that Kafka returns. */
class ProduceApiTest {
    private static final short OLD_VERSION = 7;

    @TempDir
    private Path root;
    private TestBroker broker;
    private Uuid id;

    @BeforeEach
    void start() throws Exception {
        broker = new TestBroker(root);
        id = broker.topic("t", 2);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private PartitionProduceResponse send(MemoryRecords records) throws Exception {
        return write(broker, BY_ID_VERSION, "t", id, 0, records);
    }

    private PartitionProduceResponse only(ProduceResponseData response) {
        return response.responses().iterator().next().partitionResponses().getFirst();
    }

    private static MemoryRecords corrupt() {
        MemoryRecords records = records(T0);
        records.buffer().put(65, (byte) ~records.buffer().get(65));
        return records;
    }

    @Test
    void batchIsAppendedInEachVersion() throws Exception {
        for (short version = ApiKeys.PRODUCE.oldestVersion(); version <= BY_ID_VERSION; version++) {
            PartitionProduceResponse result = write(broker, version, "t", id, 0, records(T0, T0 + 1));
            assertThat(error(result)).as("version %d", version).isEqualTo(Errors.NONE);
            assertThat(result.baseOffset()).isEqualTo(2L * (version - 3));
            assertThat(result.logAppendTimeMs()).isEqualTo(-1);
            assertThat(result.logStartOffset()).isEqualTo(version < 5 ? -1 : 0);
        }
    }

    @Test
    void invalidAcksAreRefused() throws Exception {
        for (int acks : new int[] {2, -2, Short.MAX_VALUE}) {
            ProduceResponseData response = broker.sendAndReceive(ApiKeys.PRODUCE, BY_ID_VERSION,
                    produce(acks, to("t", id, part(0, records(T0)), part(9, records(T0)))));
            List<PartitionProduceResponse> results = response.responses().iterator().next()
                    .partitionResponses();
            assertThat(error(results.get(0))).isEqualTo(Errors.INVALID_REQUIRED_ACKS);
            assertThat(error(results.get(1))).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        assertThat(broker.endOf("t", 0)).isZero();
    }

    @Test
    void acksZeroGetsNoResponse() throws Exception {
        try (RawClient client = broker.connect()) {
            client.send(broker.frame(ApiKeys.PRODUCE, BY_NAME_VERSION,
                    produce(0, to("t", id, part(0, records(T0))))));
            byte[] next = broker.frame(ApiKeys.PRODUCE, BY_NAME_VERSION,
                    produce(1, to("t", id, part(0, records(T0)))));
            client.send(next);
            assertThat(client.receive().getInt()).isEqualTo(ByteBuffer.wrap(next).getInt(8));
        }
        Waits.until("both are there", () -> broker.endOf("t", 0) == 2);
    }

    @Test
    void errorWithAcksZeroClosesTheConnection() throws Exception {
        for (ProduceRequestData bad : List.of(produce(0, to("none", Uuid.ZERO_UUID, part(0, records(T0)))),
                produce(0, to("t", id, part(0, records(T0)), part(1, corrupt()))))) {
            try (RawClient client = broker.connect()) {
                client.send(broker.frame(ApiKeys.PRODUCE, BY_NAME_VERSION, bad));
                assertThat(client.isClosed()).isTrue();
            }
        }
    }

    @Test
    void missingPartitionIsUnknownByNameAndId() throws Exception {
        assertThat(error(write(broker, BY_NAME_VERSION, "none", id, 0, records(T0))))
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        for (Uuid unknown : List.of(new Uuid(4, 5), Uuid.ZERO_UUID))
            assertThat(error(write(broker, BY_ID_VERSION, "t", unknown, 0, records(T0))))
                    .isEqualTo(Errors.UNKNOWN_TOPIC_ID);
        for (int partition : new int[] {-1, 2, Integer.MAX_VALUE})
            assertThat(error(write(broker, BY_ID_VERSION, "t", id, partition, records(T0))))
                    .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void responseIdentifiesTopicAsTheRequestDoes() throws Exception {
        TopicProduceResponse byId = produceTo(BY_ID_VERSION).responses().iterator().next();
        assertThat(byId.topicId()).isEqualTo(id);
        TopicProduceResponse byName = produceTo(BY_NAME_VERSION).responses().iterator().next();
        assertThat(byName.name()).isEqualTo("t");
    }

    private ProduceResponseData produceTo(int version) throws Exception {
        return broker.sendAndReceive(ApiKeys.PRODUCE, version, produce(1, to("t", id, part(0, records(T0)))));
    }

    @Test
    void missingRecordsAreRefused() throws Exception {
        assertThat(error(write(broker, BY_ID_VERSION, "t", id, 0, null))).isEqualTo(Errors.INVALID_RECORD);
        assertThat(error(send(bytes()))).isEqualTo(Errors.INVALID_RECORD);
        assertThat(error(send(bytes(new byte[30])))).isEqualTo(Errors.CORRUPT_MESSAGE);
        ProduceResponseData none = broker.sendAndReceive(ApiKeys.PRODUCE, BY_ID_VERSION, produce(-1));
        assertThat(none.responses()).isEmpty();
        ProduceResponseData noPartition = broker.sendAndReceive(ApiKeys.PRODUCE, BY_ID_VERSION,
                produce(-1, to("t", id)));
        assertThat(noPartition.responses()).isEmpty();
    }

    @Test
    void invalidBatchDoesNotAffectOtherPartitions() throws Exception {
        ProduceResponseData response = broker.sendAndReceive(ApiKeys.PRODUCE, BY_ID_VERSION,
                produce(-1, to("t", id, part(0, corrupt()), part(1, records(T0)))));
        List<PartitionProduceResponse> results = response.responses().iterator().next().partitionResponses();
        assertThat(error(results.get(0))).isEqualTo(Errors.CORRUPT_MESSAGE);
        assertThat(results.get(0).logStartOffset()).isEqualTo(-1);
        assertThat(error(results.get(1))).isEqualTo(Errors.NONE);
        assertThat(broker.endOf("t", 0)).isZero();
        assertThat(broker.endOf("t", 1)).isEqualTo(1);
    }

    @Test
    void partitionNamedTwiceIsAppendedToTwiceInOrder() throws Exception {
        ProduceResponseData response = broker.sendAndReceive(ApiKeys.PRODUCE, BY_ID_VERSION,
                produce(-1, to("t", id, part(0, idempotent(7, 0, 0)), part(0, idempotent(7, 0, 1)))));
        assertThat(response.responses().iterator().next().partitionResponses()).extracting(
                PartitionProduceResponse::baseOffset).containsExactly(0L, 1L);
    }

    @Test
    void tooLargeBatchIsRefused() throws Exception {
        Uuid small = broker.topic("small", 1, Map.of("max.message.bytes", "200"));
        MemoryRecords large = MemoryRecords.withRecords(Compression.NONE,
                new SimpleRecord(T0, new byte[1], new byte[2_000]));
        PartitionProduceResponse result = write(broker, BY_ID_VERSION, "small", small, 0, large);
        assertThat(error(result)).isEqualTo(Errors.MESSAGE_TOO_LARGE);
        assertThat(result.logStartOffset()).isEqualTo(-1);
    }

    @Test
    void sequencesAreCheckedAndDuplicatesDetected() throws Exception {
        assertThat(send(idempotent(7, 0, 0)).baseOffset()).isZero();
        assertThat(send(idempotent(7, 0, 1)).baseOffset()).isEqualTo(1);
        PartitionProduceResponse again = send(idempotent(7, 0, 0));
        assertThat(error(again)).isEqualTo(Errors.NONE);
        assertThat(again.baseOffset()).isZero();
        assertThat(again.logAppendTimeMs()).isEqualTo(T0);
        PartitionProduceResponse gap = send(idempotent(7, 0, 5));
        assertThat(error(gap)).isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(gap.logStartOffset()).isZero();
        assertThat(error(send(idempotent(7, 1, 0)))).isEqualTo(Errors.NONE);
        assertThat(error(send(idempotent(7, 0, 2)))).isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
        assertThat(broker.endOf("t", 0)).isEqualTo(3);
    }

    @Test
    void invalidRecordsAreListed() throws Exception {
        Uuid compacted = broker.topic("c", 1, Map.of("cleanup.policy", "compact"));
        MemoryRecords noKey = MemoryRecords.withRecords(Compression.lz4().build(),
                new SimpleRecord(T0, new byte[1], new byte[1]), new SimpleRecord(T0, null, new byte[1]));
        PartitionProduceResponse result = write(broker, BY_ID_VERSION, "c", compacted, 0, noKey);
        assertThat(error(result)).isEqualTo(Errors.INVALID_RECORD);
        assertThat(result.logStartOffset()).isZero();
        assertThat(result.errorMessage()).isNotEmpty();
        assertThat(result.recordErrors()).extracting(BatchIndexAndErrorMessage::batchIndex)
                .containsExactly(1);
        long farAhead = SystemClock.INSTANCE.wallMs() + 1_000_000_000;
        result = send(records(T0, farAhead));
        assertThat(error(result)).isEqualTo(Errors.INVALID_TIMESTAMP);
        assertThat(result.recordErrors()).extracting(BatchIndexAndErrorMessage::batchIndex)
                .containsExactly(1);
    }

    @Test
    void batchIsCompressedWithTheTopicsCodec() throws Exception {
        Uuid gzip = broker.topic("z", 1, Map.of("compression.type", "gzip"));
        assertThat(error(write(broker, BY_ID_VERSION, "z", gzip, 0, records(T0, T0)))).isEqualTo(Errors.NONE);
        Path file = broker.config.logDirs().stream().map(each -> each.resolve("z-0/00000000000000000000.log"))
                .filter(each -> each.toFile().length() > 0).findFirst().orElseThrow();
        byte[] kept = Files.readAllBytes(file);
        assertThat(kept[22] & 7).isEqualTo(1);
    }

    @Test
    void clientsCannotWriteToInternalTopics() throws Exception {
        Uuid internal = broker.topic("__consumer_offsets", 1);
        assertThat(error(write(broker, BY_NAME_VERSION, "__consumer_offsets", internal, 0, records(T0))))
                .isEqualTo(Errors.INVALID_TOPIC_EXCEPTION);
    }

    @Test
    void requestWithTransactionalBatchNeedsTransactionalId() throws Exception {
        ProduceResponseData unnamed = broker.sendAndReceive(ApiKeys.PRODUCE, BY_ID_VERSION,
                produce(-1, to("t", id, part(0, transactional(5, 0, 0)), part(1, records(T0)))));
        assertThat(unnamed.responses().iterator().next().partitionResponses()).allSatisfy(
                each -> assertThat(error(each)).isEqualTo(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED));
        assertThat(broker.endOf("t", 0)).isZero();
        assertThat(broker.endOf("t", 1)).isZero();
    }

    @Test
    void currentLeaderIsReturnedByAnotherBroker() throws Exception {
        Uuid elsewhere = broker.topicOn("e", TestBroker.OTHER, TestBroker.SELF);
        ProduceResponseData response = broker.sendAndReceive(ApiKeys.PRODUCE, BY_ID_VERSION,
                produce(-1, to("e", elsewhere, part(0, records(T0)))));
        PartitionProduceResponse result = only(response);
        assertThat(error(result)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(result.currentLeader().leaderId()).isEqualTo(TestBroker.OTHER);
        assertThat(result.currentLeader().leaderEpoch()).isZero();
        assertThat(response.nodeEndpoints()).hasSize(1);
        assertThat(response.nodeEndpoints().iterator().next().host()).isEqualTo("broker2");
    }

    /**
     * Earlier versions cannot contain the current leader, and a response that cannot be encoded would close the
     * connection.
     */
    @Test
    void olderVersionsReturnTheErrorWithoutTheLeader() throws Exception {
        Uuid elsewhere = broker.topicOn("e", TestBroker.OTHER, TestBroker.SELF);
        for (short version = 3; version < 10; version++) {
            ProduceResponseData response = broker.sendAndReceive(ApiKeys.PRODUCE, version,
                    produce(-1, to("e", elsewhere, part(0, records(T0)))));
            assertThat(error(only(response))).as("version %s", version)
                    .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        }
    }

    @Test
    void replacedLeaderAcknowledgesWhatItsSuccessorHasCommitted() throws Exception {
        assertThat(writeTwiceAndReassign(List.of(TestBroker.OTHER, TestBroker.SELF)))
                .containsExactly(Errors.NONE, Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void removedLeaderAcknowledgesWhatItsSuccessorHasCommitted() throws Exception {
        assertThat(writeTwiceAndReassign(List.of(TestBroker.OTHER)))
                .containsExactly(Errors.NONE, Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void waitingWriteFailsWhenItsTopicIsDeleted() throws Exception {
        Uuid two = broker.topicOn("two", TestBroker.SELF, TestBroker.OTHER);
        broker.setOnTopic("two", "min.insync.replicas", "2");
        try (RawClient client = broker.connect()) {
            client.send(broker.frame(ApiKeys.PRODUCE, BY_ID_VERSION,
                    produce(-1, to("two", two, part(0, records(T0))))));
            Waits.until("it is appended", () -> broker.endOf("two", 0) == 1);
            broker.delete("two", two, 1);
            assertThat(error(only(broker.receive(client, ApiKeys.PRODUCE, BY_ID_VERSION))))
                    .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
    }

    @ParameterizedTest
    @ValueSource(shorts = {OLD_VERSION, BY_ID_VERSION})
    void idempotentProducersRetryAtOnce(short version) throws Exception {
        assertThat(writeTwiceAndReassign(List.of(TestBroker.OTHER, TestBroker.SELF), version,
                producer -> idempotent(producer, 0, 0)))
                .containsExactly(Errors.NOT_LEADER_OR_FOLLOWER, Errors.NOT_LEADER_OR_FOLLOWER);
    }

    private List<Errors> writeTwiceAndReassign(List<Integer> replicas) throws Exception {
        return writeTwiceAndReassign(replicas, BY_ID_VERSION, _ -> records(T0));
    }

    /** Returns the results of the batches of two producers, of which the next leader has only the first. */
    private List<Errors> writeTwiceAndReassign(List<Integer> replicas, short produceVersion,
            IntFunction<MemoryRecords> batchOf) throws Exception {
        Uuid two = broker.topicOn("two", TestBroker.SELF, TestBroker.OTHER);
        broker.setOnTopic("two", "min.insync.replicas", "2");
        try (TestBroker next = new TestBroker(Files.createDirectory(root.resolve("next")));
                RawClient first = broker.connect();
                RawClient second = broker.connect()) {
            next.topicElsewhere("t");
            assertThat(next.topic("two", 1)).isEqualTo(two);
            write(next, BY_ID_VERSION, "two", two, 0, batchOf.apply(1));
            next.reassign(two, List.of(TestBroker.SELF));
            next.sendAndReceive(ApiKeys.FETCH, ApiKeys.FETCH.latestVersion(), new FetchRequestData());
            broker.peers = (_, version, request, _, callback) -> {
                try {
                    callback.accept(next.sendAndReceive(ApiKeys.FETCH, version, request));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            };
            IntFunction<byte[]> write = producer -> broker.frame(ApiKeys.PRODUCE, produceVersion,
                    produce(-1, to("two", two, part(0, batchOf.apply(producer)))));
            first.send(write.apply(1));
            Waits.until("the first is appended", () -> broker.endOf("two", 0) == 1);
            second.send(write.apply(2));
            Waits.until("both are appended", () -> broker.endOf("two", 0) == 2);
            broker.reassign(two, replicas);
            return List.of(error(only(broker.receive(first, ApiKeys.PRODUCE, produceVersion))),
                    error(only(broker.receive(second, ApiKeys.PRODUCE, produceVersion))));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, -1})
    void writerWithoutIdempotenceHasAMegabyteInDoubt(int acks) throws Exception {
        Uuid two = broker.topicOn("two", TestBroker.SELF, TestBroker.OTHER);
        broker.setOnTopic("two", "min.insync.replicas", "2");
        broker.setOnTopic("two", "min.acks", acks == 1 ? "all" : "0");
        try (RawClient client = broker.connect()) {
            IntFunction<byte[]> write = bytes -> broker.frame(ApiKeys.PRODUCE, BY_ID_VERSION,
                    produce(acks, to("two", two, part(0,
                            MemoryRecords.withRecords(Compression.NONE,
                                    new SimpleRecord(T0, new byte[bytes])))))
                            .setTimeoutMs(60_000));
            client.send(write.apply(1_000_000));
            Waits.until("the first is appended", () -> broker.endOf("two", 0) == 1);
            client.send(write.apply(50_000));
            passMs(100);
            assertThat(broker.endOf("two", 0)).isEqualTo(1);
            Waits.until("the second takes no memory", () -> broker.requestBytes() == 0);

            broker.reassign(two, List.of(TestBroker.SELF));
            for (int i = 0; i < 2; i++)
                assertThat(only(broker.receive(client, ApiKeys.PRODUCE, BY_ID_VERSION)).baseOffset())
                        .isEqualTo(i);
        }
    }

    private static void passMs(long ms) throws InterruptedException {
        long endMs = SystemClock.INSTANCE.monotonicMs() + ms;
        Waits.until(ms + " ms have passed", () -> SystemClock.INSTANCE.monotonicMs() >= endMs);
    }

    @Test
    void missingFollowerLetsAcksAllTimeOut() throws Exception {
        Uuid two = broker.topicOn("two", TestBroker.SELF, TestBroker.OTHER);
        broker.setOnTopic("two", "min.acks", "1");
        ProduceRequestData request = produce(-1, to("two", two, part(0, records(T0)))).setTimeoutMs(100);
        assertThat(error(only(broker.sendAndReceive(ApiKeys.PRODUCE, BY_ID_VERSION, request))))
                .isEqualTo(Errors.REQUEST_TIMED_OUT);
        assertThat(error(
                only(broker.sendAndReceive(ApiKeys.PRODUCE, BY_ID_VERSION,
                        request.setAcks((short) 1).setTimeoutMs(30_000)))))
                .isEqualTo(Errors.NONE);
    }

    @Test
    void clientThatDisconnectsEarlyDoesNotCorruptTheLog() throws Exception {
        for (int i = 0; i < 50; i++) {
            try (RawClient client = broker.connect()) {
                client.send(
                        broker.frame(ApiKeys.PRODUCE, BY_ID_VERSION,
                                produce(-1, to("t", id, part(0, idempotent(9, 0, i))))));
            }
        }
        Waits.until("all are there", () -> broker.endOf("t", 0) > 0);
        assertThat(error(send(records(T0)))).isEqualTo(Errors.NONE);
    }
}
