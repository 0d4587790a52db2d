package io.tidemark.testing.conformance.scenario;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.jspecify.annotations.Nullable;

/** Builds the requests that write and read records. From version 13 on, Produce and Fetch name a topic by its id. */
public final class RecordRequests {
    private static final int FIRST_VERSION_WITH_IDS = 13;

    private RecordRequests() {}

    public static PartitionProduceData part(int partition, @Nullable BaseRecords records) {
        return new PartitionProduceData().setIndex(partition).setRecords(records);
    }

    public static ProduceRequestData produce(ScenarioClient client, int version, int acks, String topic,
            int partition, @Nullable BaseRecords records) {
        return produce(client, version, acks, topic, part(partition, records));
    }

    public static ProduceRequestData produce(ScenarioClient client, int version, int acks, String topic,
            PartitionProduceData... partitions) {
        TopicProduceData data = new TopicProduceData().setPartitionData(List.of(partitions));
        ProduceRequestData request = new ProduceRequestData().setAcks((short) acks).setTimeoutMs(5_000);
        request.topicData().add(
                version >= FIRST_VERSION_WITH_IDS ? data.setTopicId(client.id(topic)) : data.setName(topic));
        return request;
    }

    public static FetchPartition at(int partition, long offset) {
        return new FetchPartition().setPartition(partition).setFetchOffset(offset)
                .setPartitionMaxBytes(1 << 20);
    }

    public static FetchTopic fetchTopic(ScenarioClient client, int version, String topic,
            FetchPartition... partitions) {
        FetchTopic data = new FetchTopic().setPartitions(List.of(partitions));
        return version >= FIRST_VERSION_WITH_IDS ? data.setTopicId(client.id(topic)) : data.setTopic(topic);
    }

    /** Returns a fetch without a session that does not wait for records. */
    public static FetchRequestData fetch(FetchTopic... topics) {
        return new FetchRequestData().setMaxWaitMs(100).setMinBytes(0).setMaxBytes(1 << 24)
                .setSessionEpoch(-1)
                .setTopics(new ArrayList<>(List.of(topics)));
    }

    public static FetchRequestData fetch(ScenarioClient client, int version, String topic, int partition,
            long offset) {
        return fetch(fetchTopic(client, version, topic, at(partition, offset)));
    }

    public static ListOffsetsRequestData listOffsets(long timestamp, String topic, int... partitions) {
        return new ListOffsetsRequestData().setReplicaId(-1)
                .setTopics(List.of(new ListOffsetsTopic().setName(topic)
                        .setPartitions(Arrays.stream(partitions)
                                .mapToObj(index -> new ListOffsetsPartition().setPartitionIndex(index)
                                        .setTimestamp(timestamp))
                                .toList())));
    }

    public static AddPartitionsToTxnRequestData addPartitions(String transactionalId, long producerId,
            int epoch,
            String topic, int... partitions) {
        var topics = new AddPartitionsToTxnTopicCollection();
        topics.mustAdd(
                new AddPartitionsToTxnTopic().setName(topic).setPartitions(TopicRequests.ints(partitions)));
        return new AddPartitionsToTxnRequestData().setV3AndBelowTransactionalId(transactionalId)
                .setV3AndBelowProducerId(producerId).setV3AndBelowProducerEpoch((short) epoch)
                .setV3AndBelowTopics(topics);
    }

    public static EndTxnRequestData endTxn(String transactionalId, long producerId, int epoch,
            boolean commit) {
        return new EndTxnRequestData().setTransactionalId(transactionalId).setProducerId(producerId)
                .setProducerEpoch((short) epoch).setCommitted(commit);
    }
}
