package io.tidemark.testing.conformance.access;

import static io.tidemark.testing.conformance.access.TestPrincipals.MISSING_TOPIC;
import static io.tidemark.testing.conformance.access.TestPrincipals.OTHER_MISSING_TOPIC;
import static io.tidemark.testing.conformance.access.TestPrincipals.OTHER_TOPIC;
import static io.tidemark.testing.conformance.access.TestPrincipals.OTHER_TRANSACTIONAL_ID;
import static io.tidemark.testing.conformance.access.TestPrincipals.TOPIC;
import static io.tidemark.testing.conformance.access.TestPrincipals.TRANSACTIONAL_ID;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ReplicaState;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/** The requests for records. */
final class RecordAccess {
    static final List<String> TOPICS = List.of(TOPIC, MISSING_TOPIC, OTHER_TOPIC, OTHER_MISSING_TOPIC);

    private static final int PATIENCE_MS = 10_000;
    private static final int CONSUMER = -1;
    private static final int FOLLOWER = 7;
    private static final short FIRST_PRODUCE_BY_ID = 13;
    private static final short FIRST_FETCH_BY_ID = 13;
    private static final short FIRST_FETCH_WITH_REPLICA_STATE = 15;

    private RecordAccess() {}

    static List<AccessRequest> all() {
        return List.of(
                AccessRequest.by(ApiKeys.PRODUCE, 12, "records", sender -> produce(sender, 12, null)),
                AccessRequest.by(ApiKeys.PRODUCE, 13, "records", sender -> produce(sender, 13, null)),
                AccessRequest.by(ApiKeys.PRODUCE, 12, "records of a transaction",
                        sender -> produce(sender, 12, TRANSACTIONAL_ID)),
                AccessRequest.by(ApiKeys.PRODUCE, 12, "records of a foreign transaction",
                        sender -> produce(sender, 12, OTHER_TRANSACTIONAL_ID)),
                AccessRequest.by(ApiKeys.FETCH, 12, "as a consumer", sender -> fetch(sender, 12, CONSUMER)),
                AccessRequest.by(ApiKeys.FETCH, 17, "as a consumer", sender -> fetch(sender, 17, CONSUMER)),
                AccessRequest.by(ApiKeys.FETCH, 12, "as a follower", sender -> fetch(sender, 12, FOLLOWER)),
                AccessRequest.by(ApiKeys.FETCH, 17, "as a follower", sender -> fetch(sender, 17, FOLLOWER)),
                AccessRequest.of(ApiKeys.LIST_OFFSETS, 7, "the end", listOffsets()),
                AccessRequest.of(ApiKeys.OFFSET_FOR_LEADER_EPOCH, 4, "as a consumer", epochs(CONSUMER)),
                AccessRequest.of(ApiKeys.OFFSET_FOR_LEADER_EPOCH, 4, "as a follower", epochs(FOLLOWER)),
                AccessRequest.of(ApiKeys.DELETE_RECORDS, 2, "none", deleteRecords()),
                AccessRequest.of(ApiKeys.DESCRIBE_PRODUCERS, 0, "of all topics", describeProducers()));
    }

    private static ProduceRequestData produce(AccessRequest.Sender sender, int version,
            @Nullable String transactionalId) {
        ProduceRequestData request = new ProduceRequestData().setAcks((short) 1).setTimeoutMs(PATIENCE_MS)
                .setTransactionalId(transactionalId);
        SimpleRecord message = new SimpleRecord("key".getBytes(StandardCharsets.UTF_8),
                "value".getBytes(StandardCharsets.UTF_8));
        for (String each : TOPICS) {
            MemoryRecords records = transactionalId == null
                    ? MemoryRecords.withRecords(Compression.NONE, message)
                    : MemoryRecords.withTransactionalRecords(Compression.NONE, 4242, (short) 0, 0, message);
            TopicProduceData topic = new TopicProduceData()
                    .setPartitionData(List.of(new PartitionProduceData().setIndex(0).setRecords(records)));
            request.topicData().add(version < FIRST_PRODUCE_BY_ID ? topic.setName(each)
                    : topic.setTopicId(sender.topicId(each)));
        }
        return request;
    }

    private static FetchRequestData fetch(AccessRequest.Sender sender, int version, int replica) {
        FetchRequestData request = new FetchRequestData().setMaxWaitMs(0).setMinBytes(0)
                .setMaxBytes(1_000_000);
        if (version < FIRST_FETCH_WITH_REPLICA_STATE)
            request.setReplicaId(replica);
        else
            request.setReplicaState(new ReplicaState().setReplicaId(replica));
        for (String each : TOPICS) {
            FetchTopic topic = new FetchTopic().setPartitions(
                    List.of(new FetchPartition().setPartition(0).setPartitionMaxBytes(1_000_000)));
            request.topics().add(version < FIRST_FETCH_BY_ID ? topic.setTopic(each)
                    : topic.setTopicId(sender.topicId(each)));
        }
        return request;
    }

    private static ListOffsetsRequestData listOffsets() {
        return new ListOffsetsRequestData().setReplicaId(CONSUMER).setTopics(TOPICS.stream()
                .map(each -> new ListOffsetsTopic().setName(each).setPartitions(
                        List.of(new ListOffsetsPartition().setPartitionIndex(0).setTimestamp(-1))))
                .toList());
    }

    private static OffsetForLeaderEpochRequestData epochs(int replica) {
        OffsetForLeaderEpochRequestData request = new OffsetForLeaderEpochRequestData().setReplicaId(replica);
        for (String each : TOPICS)
            request.topics().add(new OffsetForLeaderTopic().setTopic(each)
                    .setPartitions(
                            List.of(new OffsetForLeaderPartition().setPartition(0).setLeaderEpoch(0))));
        return request;
    }

    private static DeleteRecordsRequestData deleteRecords() {
        return new DeleteRecordsRequestData().setTimeoutMs(PATIENCE_MS).setTopics(TOPICS.stream()
                .map(each -> new DeleteRecordsTopic().setName(each)
                        .setPartitions(
                                List.of(new DeleteRecordsPartition().setPartitionIndex(0).setOffset(0))))
                .toList());
    }

    private static DescribeProducersRequestData describeProducers() {
        DescribeProducersRequestData request = new DescribeProducersRequestData();
        for (String each : TOPICS)
            request.topics().add(new TopicRequest().setName(each).setPartitionIndexes(List.of(0)));
        return request;
    }
}
