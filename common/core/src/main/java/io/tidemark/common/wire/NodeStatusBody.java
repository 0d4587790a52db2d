package io.tidemark.common.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.StatusParts;
import java.util.List;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageSizeAccumulator;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/** A request or response of NodeStatus as a message that can be sent like those of Kafka's protocol. Immutable. */
public record NodeStatusBody(List<Message> parts) implements ApiMessage {
    /**
     * Reads a response.
     *
     * @param frame without its length prefix
     * @throws MalformedFrame if the bytes are no such response
     */
    public static NodeStatusBody decodeResponse(ByteBuf frame) {
        try {
            return new NodeStatusBody(
                    StatusParts.parse(frame.duplicate().skipBytes(Integer.BYTES).nioBuffer()).all());
        } catch (InvalidProtocolBufferException e) {
            throw new MalformedFrame(MalformedFrame.Reason.TRUNCATED, "NodeStatus: " + e.getMessage());
        }
    }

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
        parts.forEach(each -> size.addBytes(each.getSerializedSize()));
    }

    @Override
    public void write(Writable out, ObjectSerializationCache cache, short version) {
        parts.forEach(each -> out.writeByteArray(each.toByteArray()));
    }

    @Override
    public void read(Readable in, short version) {
        throw new UnsupportedOperationException("NodeStatusParser and decodeResponse read it");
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
