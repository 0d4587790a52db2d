package io.tidemark.broker.api.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.api.TestRequests;
import io.tidemark.broker.fetch.PipelineFields;
import io.tidemark.broker.fetch.ShardHints;
import io.tidemark.broker.net.RawClient;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SeveralShardsTest {

    private static final int REQUESTS = 40;

    @TempDir
    private Path root;

    /** Two connections begin on different shards, so one of them has to move. */
    @ParameterizedTest
    @EnumSource(names = {"PRODUCE", "FETCH"})
    void requestsForOnePartitionSoonCrossNoThreads(ApiKeys key) throws Exception {
        try (TestBroker broker = new TestBroker(root, "num.shards=2");
                RawClient first = broker.connect();
                RawClient second = broker.connect()) {
            Uuid id = broker.topic("t", 1);
            // Each sync is a hand-over too.
            broker.setOnTopic("t", "flush.messages", Long.toString(Long.MAX_VALUE));
            long[] handovers = new long[2];
            for (int round = 0; round < handovers.length; round++) {
                long before = broker.handovers();
                for (int i = 0; i < 2 * REQUESTS; i++) {
                    RawClient client = i % 2 == 0 ? first : second;
                    client.send(broker.frame(key, key.latestVersion(false),
                            key == ApiKeys.FETCH ? fetch(id) : produce(id)));
                    client.receive();
                }
                handovers[round] = broker.handovers() - before;
            }

            assertThat(handovers[0]).isGreaterThan(REQUESTS / 2);
            assertThat(handovers[1]).isZero();
        }
    }

    @Test
    void onlyAFollowerGetsHintsAndOnlyForTheSmallerPartOfItsSession() throws Exception {
        try (TestBroker broker = new TestBroker(root, "num.shards=2")) {
            Uuid[] ids = new Uuid[3];
            for (int i = 0; i < ids.length; i++)
                ids[i] = broker.topicOn("t" + i, TestBroker.SELF, TestBroker.OTHER);
            var follower = new FetchRequestData.ReplicaState().setReplicaId(TestBroker.OTHER)
                    .setReplicaEpoch(20);

            assertThat(countHints(broker, fetch(ids).setReplicaState(follower))).isOne();
            assertThat(countHints(broker, fetch(ids[0]).setReplicaState(follower))).isZero();
            assertThat(countHints(broker, fetch(ids))).isZero();
        }
    }

    /** Each shard finds a first batch that exceeds its part of the response. */
    @ParameterizedTest
    @CsvSource({"500, 1", "1500, 1", "2500, 2"})
    void onlyOneBatchExceedsAConsumersLimitAndPartitionsTakeTurns(int maxBytes, int batches)
            throws Exception {
        try (TestBroker broker = new TestBroker(root, "num.shards=3"); RawClient reader = broker.connect()) {
            Uuid id = broker.topic("t", 3);
            for (int i = 0; i < 9; i++)
                broker.sendAndReceive(ApiKeys.PRODUCE, ApiKeys.PRODUCE.latestVersion(false),
                        TestRequests.produce(-1, TestRequests.to("t", id, TestRequests.part(i % 3,
                                MemoryRecords.withRecords(Compression.NONE,
                                        new SimpleRecord(new byte[1_000]))))));
            short version = ApiKeys.FETCH.latestVersion(false);
            FetchRequestData request = fetch(id).setMaxBytes(maxBytes);
            long[] offsets = new long[3];
            List<Integer> served = List.of(2, 1, 0);
            for (int epoch = 0; epoch < 3; epoch++) {
                request.setSessionEpoch(epoch).topics().getFirst().setPartitions(served.stream()
                        .map(each -> new FetchPartition().setPartition(each).setFetchOffset(offsets[each])
                                .setPartitionMaxBytes(1 << 20))
                        .toList());
                reader.send(broker.frame(ApiKeys.FETCH, version, request));
                FetchResponseData response = broker.receive(reader, ApiKeys.FETCH, version);
                request.setSessionId(response.sessionId());
                served = response.responses().getFirst().partitions().stream()
                        .filter(each -> each.records().sizeInBytes() > 0)
                        .map(FetchResponseData.PartitionData::partitionIndex)
                        .sorted(Comparator.reverseOrder()).toList();
                assertThat(served).hasSize(batches);
                served.forEach(each -> offsets[each]++);
            }
            assertThat(offsets).doesNotContain(0);
        }
    }

    /** The follower reports no new position, so only the session can tell which batches it still lacks. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void followerGetsTheHugeBatchesOfSeveralShardsOneByOne(boolean isPipelined) throws Exception {
        try (TestBroker broker = new TestBroker(root, "num.shards=2", "message.max.bytes=20000000",
                "min.acks=1");
                RawClient follower = broker.connect()) {
            Uuid[] ids = new Uuid[2];
            for (int i = 0; i < ids.length; i++) {
                ids[i] = broker.topicOn("t" + i, TestBroker.SELF, TestBroker.OTHER);
                broker.sendAndReceive(ApiKeys.PRODUCE, ApiKeys.PRODUCE.latestVersion(false),
                        TestRequests.produce(1, TestRequests.to("t" + i, ids[i], TestRequests.part(0,
                                MemoryRecords.withRecords(Compression.NONE,
                                        new SimpleRecord(new byte[13 << 20]))))));
            }
            short version = ApiKeys.FETCH.latestVersion(false);
            FetchRequestData request = fetch(ids).setMaxBytes(1 << 20).setReplicaState(
                    new FetchRequestData.ReplicaState().setReplicaId(TestBroker.OTHER).setReplicaEpoch(20));
            if (isPipelined)
                PipelineFields.setInFlight(request, 2);
            for (int epoch = 0; epoch <= ids.length; epoch++) {
                follower.send(broker.frame(ApiKeys.FETCH, version, request.setSessionEpoch(epoch)));
                FetchResponseData response = broker.receive(follower, ApiKeys.FETCH, version);
                request.setSessionId(response.sessionId()).topics().clear();
                assertThat(response.responses().stream()
                        .filter(each -> each.partitions().getFirst().records().sizeInBytes() > 0)
                        .map(FetchResponseData.FetchableTopicResponse::topicId).toList())
                        .isEqualTo(epoch < ids.length ? List.of(ids[epoch]) : List.of());
            }
        }
    }

    private static long countHints(TestBroker broker, FetchRequestData request) throws Exception {
        FetchResponseData response = broker.sendAndReceive(ApiKeys.FETCH, ApiKeys.FETCH.latestVersion(false),
                request);
        assertThat(response.responses()).hasSameSizeAs(request.topics());
        return response.responses().stream()
                .filter(topic -> ShardHints.of(topic.partitions().getFirst()) != ShardHints.NONE).count();
    }

    private static ApiMessage produce(Uuid id) {
        return TestRequests.produce(1, TestRequests.to("t", id,
                TestRequests.part(0,
                        MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[10])))));
    }

    private static FetchRequestData fetch(Uuid... ids) {
        FetchRequestData request = new FetchRequestData();
        for (Uuid id : ids)
            request.topics().add(new FetchTopic().setTopicId(id)
                    .setPartitions(List.of(new FetchPartition().setPartitionMaxBytes(1 << 20))));
        return request;
    }
}
