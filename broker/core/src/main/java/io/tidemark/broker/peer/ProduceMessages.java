package io.tidemark.broker.peer;

import io.tidemark.replication.request.ProduceRequest;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * Builds the Produce requests that a broker sends, and reads their responses. They have acks=all, and go over a connection
 * even if this broker is the leader, so their batches pass the same checks and the same gate as those of any client.
 */
public final class ProduceMessages {
    /** The first version that names topics by their ids, so that no batch gets into a later topic of the same name. */
    public static final short VERSION = 13;

    private ProduceMessages() {}

    /**
     * Returns a request for partitions of one topic.
     *
     * @param batches one for each partition, by its index
     * @param timeoutMs how long the leader waits for its replicas
     */
    public static ProduceRequestData request(Uuid topicId, Map<Integer, MemoryRecords> batches,
            int timeoutMs) {
        TopicProduceData topic = new TopicProduceData().setTopicId(topicId);
        batches.forEach((index, batch) -> topic.partitionData()
                .add(new PartitionProduceData().setIndex(index).setRecords(batch)));
        ProduceRequestData request = new ProduceRequestData().setAcks((short) ProduceRequest.ALL)
                .setTimeoutMs(timeoutMs);
        request.topicData().add(topic);
        return request;
    }

    /** Returns a response that has only one of the results of another. */
    public static ApiMessage response(PartitionProduceResponse result) {
        ProduceResponseData response = new ProduceResponseData();
        response.responses().add(new TopicProduceResponse().setPartitionResponses(List.of(result)));
        return response;
    }

    /** Returns the results of the partitions. */
    public static List<PartitionProduceResponse> results(ApiMessage response) {
        return ((ProduceResponseData) response).responses().iterator().next().partitionResponses();
    }
}
