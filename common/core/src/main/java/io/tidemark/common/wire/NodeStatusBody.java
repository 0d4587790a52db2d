package io.tidemark.common.wire;

import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusResponse;
import java.util.List;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageSizeAccumulator;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/** The response to NodeStatus as a message that can be sent like those of Kafka's protocol. Immutable. */
public record NodeStatusBody(NodeStatusResponse response) implements ApiMessage {
    @Override
    public short apiKey() {
        return NodeStatusApi.KEY;
    }

    @Override
    public short lowestSupportedVersion() {
        return 0;
    }

    @Override
    public short highestSupportedVersion() {
        return NodeStatusApi.VERSION;
    }

    @Override
    public void addSize(MessageSizeAccumulator size, ObjectSerializationCache cache, short version) {
        size.addBytes(response.getSerializedSize());
    }

    @Override
    public void write(Writable out, ObjectSerializationCache cache, short version) {
        out.writeByteArray(response.toByteArray());
    }

    /** Not supported: see {@link NodeStatusQuery#decodeResponse}. */
    @Override
    public void read(Readable in, short version) {
        throw new UnsupportedOperationException("NodeStatusResponse.parseFrom reads it");
    }

    @Override
    public List<RawTaggedField> unknownTaggedFields() {
        return List.of();
    }

    @Override
    public NodeStatusBody duplicate() {
        return this;
    }
}
