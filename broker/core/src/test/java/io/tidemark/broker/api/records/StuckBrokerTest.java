package io.tidemark.broker.api.records;

import static io.tidemark.broker.api.TestRequests.BY_ID_VERSION;
import static io.tidemark.broker.api.TestRequests.T0;
import static io.tidemark.broker.api.TestRequests.error;
import static io.tidemark.broker.api.TestRequests.offsets;
import static io.tidemark.broker.api.TestRequests.part;
import static io.tidemark.broker.api.TestRequests.produce;
import static io.tidemark.broker.api.TestRequests.records;
import static io.tidemark.broker.api.TestRequests.to;
import static io.tidemark.broker.api.TestRequests.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.net.RawClient;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends requests to a broker whose shard is stuck. It has lost the first partition of a topic, and keeps the second. */
class StuckBrokerTest {
    private static final int LOST = 0;
    private static final int KEPT = 1;
    private static final short NOT_LEADER = Errors.NOT_LEADER_OR_FOLLOWER.code();

    @TempDir
    private Path root;
    private TestBroker broker;
    private Uuid id;

    @BeforeEach
    void start() throws Exception {
        broker = new TestBroker(root);
        id = broker.topic("t", 2);
        broker.reassign(id, List.of(TestBroker.OTHER, TestBroker.SELF));
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void writerOfTheLostPartitionLearnsItsLeader() throws Exception {
        broker.blockShard();
        PartitionProduceResponse response = write(broker, BY_ID_VERSION, "t", id, LOST, records(T0));
        assertThat(response.errorCode()).isEqualTo(NOT_LEADER);
        assertThat(response.currentLeader().leaderId()).isEqualTo(TestBroker.OTHER);
    }

    @Test
    void writesToTheKeptPartitionWaitInTheirOrder() throws Exception {
        broker.blockShard();
        try (RawClient client = broker.connect()) {
            for (int i = 1; i <= 3; i++)
                client.send(broker.frame(ApiKeys.PRODUCE, BY_ID_VERSION,
                        produce(1, to("t", id, part(KEPT, records(T0))))));
            assertThat(error(write(broker, BY_ID_VERSION, "t", id, LOST, records(T0))))
                    .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
            broker.unblockShard();
            for (int i = 0; i < 3; i++) {
                ProduceResponseData response = broker.receive(client, ApiKeys.PRODUCE, BY_ID_VERSION);
                assertThat(
                        response.responses().iterator().next().partitionResponses().getFirst().baseOffset())
                        .isEqualTo(i);
            }
        }
    }

    @Test
    void queryOfOffsetsDoesNotWaitForTheKeptPartition() throws Exception {
        broker.blockShard();
        ListOffsetsResponseData response = broker.sendAndReceive(ApiKeys.LIST_OFFSETS, 7,
                offsets(ListOffsetsRequest.LATEST_TIMESTAMP, "t", KEPT, LOST));
        assertThat(response.topics().getFirst().partitions()).extracting(each -> each.errorCode())
                .containsExactly(NOT_LEADER, NOT_LEADER);
    }

    @Test
    void fetchDoesNotWaitForTheKeptPartition() throws Exception {
        broker.blockShard();
        FetchResponseData response = broker.sendAndReceive(ApiKeys.FETCH, BY_ID_VERSION, fetch(KEPT, LOST));
        assertThat(response.responses().getFirst().partitions()).extracting(each -> each.errorCode())
                .containsExactly(NOT_LEADER, NOT_LEADER);
    }

    @Test
    void fetchSessionWithTheLostPartitionEnds() throws Exception {
        try (RawClient client = broker.connect()) {
            client.send(broker.frame(ApiKeys.FETCH, BY_ID_VERSION, fetch(KEPT, LOST).setSessionEpoch(0)));
            FetchResponseData first = broker.receive(client, ApiKeys.FETCH, BY_ID_VERSION);

            broker.images.setReplacedWhileStuck(true);
            client.send(broker.frame(ApiKeys.FETCH, BY_ID_VERSION,
                    new FetchRequestData().setSessionId(first.sessionId()).setSessionEpoch(1)));
            assertThat(broker.<FetchResponseData>receive(client, ApiKeys.FETCH, BY_ID_VERSION).errorCode())
                    .isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND.code());
        }
    }

    private FetchRequestData fetch(int... partitions) {
        return new FetchRequestData().setMaxBytes(1 << 20).setTopics(List.of(new FetchTopic().setTopicId(id)
                .setPartitions(IntStream.of(partitions)
                        .mapToObj(
                                each -> new FetchPartition().setPartition(each).setPartitionMaxBytes(1 << 20))
                        .toList())));
    }
}
