package io.tidemark.broker.sim;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ResponseHeader;

/** Encodes Produce requests with one batch, and decodes their responses, with Kafka's code. */
public final class ProduceFrames {
    private static final short VERSION = 12;

    private ProduceFrames() {}

    /** Returns a frame with its length. */
    public static ByteBuffer request(TopicIdPartition partition, ByteBuffer batch, int acks, int timeoutMs) {
        ProduceRequestData body = new ProduceRequestData().setAcks((short) acks).setTimeoutMs(timeoutMs);
        body.topicData().add(new TopicProduceData().setName(partition.topic())
                .setPartitionData(List.of(new PartitionProduceData().setIndex(partition.partition())
                        .setRecords(MemoryRecords.readableRecords(batch.duplicate())))));
        return frame(ApiKeys.PRODUCE, VERSION, body);
    }

    /** Returns the frame of any request, with its length. */
    public static ByteBuffer frame(ApiKeys key, short version, ApiMessage body) {
        RequestHeaderData header = new RequestHeaderData().setRequestApiKey(key.id)
                .setRequestApiVersion(version).setClientId("simulated");
        short headerVersion = key.requestHeaderVersion(version);
        ObjectSerializationCache cache = new ObjectSerializationCache();
        int length = header.size(cache, headerVersion) + body.size(cache, version);
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + length).putInt(length);
        header.write(new ByteBufferAccessor(frame), cache, headerVersion);
        body.write(new ByteBufferAccessor(frame), cache, version);
        return frame.flip();
    }

    /** Decodes a response frame without its length. */
    public static PartitionProduceResponse response(ByteBuffer frame) {
        ByteBuffer bytes = frame.duplicate();
        ResponseHeader.parse(bytes, ApiKeys.PRODUCE.responseHeaderVersion(VERSION));
        return new ProduceResponseData(new ByteBufferAccessor(bytes), VERSION).responses().iterator().next()
                .partitionResponses().getFirst();
    }
}
