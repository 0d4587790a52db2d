package io.tidemark.broker.api.records;

import static io.tidemark.broker.api.TestRequests.BY_ID_VERSION;
import static io.tidemark.broker.api.TestRequests.T0;
import static io.tidemark.broker.api.TestRequests.records;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.api.TestRequests;
import io.tidemark.broker.net.RawClient;
import io.tidemark.broker.net.Waits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ReplicaState;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests consumers that send their rack (KIP-392), over real connections. */
class ReadReplicaApiTest {
    private static final String RACK_AWARE = "replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector";
    private static final short LATEST = 18;
    private static final short BEFORE_RACKS = 10;
    private static final short BY_NAME = 12;

    /** Longer than any test, so no fetch is completed by its timeout. */
    private static final int NO_TIMEOUT_MS = 600_000;

    @TempDir
    private Path root;

    /** Creates a partition with one record that is replicated to the other broker. */
    private Uuid replicated(TestBroker broker) throws Exception {
        Uuid id = broker.topicOn("t", TestBroker.SELF, TestBroker.OTHER);
        try (RawClient producer = broker.connect(); RawClient follower = broker.connect()) {
            producer.send(broker.frame(ApiKeys.PRODUCE, BY_ID_VERSION,
                    TestRequests.produce(-1, TestRequests.to("t", id, TestRequests.part(0, records(T0))))));
            Waits.until("it is appended", () -> broker.endOf("t", 0) == 1);
            FetchRequestData request = request(id, 1)
                    .setReplicaState(new ReplicaState().setReplicaId(TestBroker.OTHER).setReplicaEpoch(20));
            follower.send(broker.frame(ApiKeys.FETCH, LATEST, request));
            assertThat(producer.receive().remaining()).isPositive();
        }
        return id;
    }

    private static FetchRequestData request(Uuid id, long offset) {
        FetchRequestData request = new FetchRequestData().setMaxWaitMs(0).setMinBytes(1).setMaxBytes(1 << 20)
                .setSessionEpoch(-1);
        request.topics().add(new FetchTopic().setTopic("t").setTopicId(id).setPartitions(
                List.of(new FetchPartition().setPartition(0).setFetchOffset(offset)
                        .setPartitionMaxBytes(1 << 20))));
        return request;
    }

    private static FetchRequestData fromRack(Uuid id, String rack) {
        return request(id, 0).setRackId(rack);
    }

    private static PartitionData fetch(TestBroker broker, short version, FetchRequestData request)
            throws Exception {
        FetchResponseData response = broker.sendAndReceive(ApiKeys.FETCH, version, request);
        return response.responses().getFirst().partitions().getFirst();
    }

    @Test
    void consumerIsDirectedToFollowerInItsRackWithoutRecords() throws Exception {
        try (TestBroker broker = new TestBroker(root, RACK_AWARE, "broker.rack=attic")) {
            Uuid id = replicated(broker);
            for (short version : List.of(BY_NAME, LATEST)) {
                PartitionData sent = fetch(broker, version,
                        fromRack(id, TestBroker.OTHERS_RACK).setMaxWaitMs(NO_TIMEOUT_MS)
                                .setMinBytes(1 << 20));
                assertThat(Errors.forCode(sent.errorCode())).isEqualTo(Errors.NONE);
                assertThat(sent.preferredReadReplica()).isEqualTo(TestBroker.OTHER);
                assertThat(sent.records().sizeInBytes()).isZero();
                assertThat(sent.highWatermark()).isEqualTo(1);
            }
        }
    }

    @Test
    void consumerOfAnotherRackReadsFromTheLeader() throws Exception {
        try (TestBroker broker = new TestBroker(root, RACK_AWARE)) {
            Uuid id = replicated(broker);
            for (FetchRequestData each : List.of(fromRack(id, "attic"), fromRack(id, ""),
                    fromRack(id, "x".repeat(10_000)))) {
                PartitionData read = fetch(broker, LATEST, each);
                assertThat(read.preferredReadReplica()).isEqualTo(-1);
                assertThat(read.records().sizeInBytes()).isPositive();
            }
            assertThat(fetch(broker, BEFORE_RACKS, request(id, 0)).records().sizeInBytes()).isPositive();
        }
    }

    @Test
    void consumerReadsFromTheLeaderWithoutRackAwareSelector() throws Exception {
        for (String selector : List.of("", "replica.selector.class=",
                "replica.selector.class=org.apache.kafka.common.replica.LeaderSelector")) {
            try (TestBroker broker = new TestBroker(
                    Files.createDirectories(root.resolve("x" + selector.length())),
                    selector)) {
                Uuid id = replicated(broker);
                PartitionData read = fetch(broker, LATEST, fromRack(id, TestBroker.OTHERS_RACK));
                assertThat(read.preferredReadReplica()).isEqualTo(-1);
                assertThat(read.records().sizeInBytes()).isPositive();
            }
        }
    }

    @Test
    void followerServesConsumersThatSupportRacks() throws Exception {
        try (TestBroker broker = new TestBroker(root)) {
            Uuid id = broker.topicOn("t", TestBroker.OTHER, TestBroker.SELF);
            PartitionData read = fetch(broker, LATEST, fromRack(id, "attic"));
            assertThat(Errors.forCode(read.errorCode())).isEqualTo(Errors.NONE);
            assertThat(Errors.forCode(fetch(broker, BEFORE_RACKS, request(id, 0)).errorCode()))
                    .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        }
    }
}
