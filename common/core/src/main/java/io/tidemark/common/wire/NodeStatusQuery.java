package io.tidemark.common.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import io.netty.buffer.ByteBuf;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import java.util.List;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageSizeAccumulator;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/** NodeStatus as a request that one broker can send to another like those of Kafka's protocol. Immutable. */
public record NodeStatusQuery(NodeStatusRequest request) implements ApiMessage {
    /**
     * Reads the response.
     *
     * @param frame without its length prefix
     * @throws MalformedFrame if the bytes are no such response
     */
    public static NodeStatusBody decodeResponse(ByteBuf frame) {
        try {
            return new NodeStatusBody(NodeStatusResponse.parseFrom(
                    frame.nioBuffer(frame.readerIndex() + Integer.BYTES,
                            frame.readableBytes() - Integer.BYTES)));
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
        size.addBytes(request.getSerializedSize());
    }

    @Override
    public void write(Writable out, ObjectSerializationCache cache, short version) {
        out.writeByteArray(request.toByteArray());
    }

    @Override
    public void read(Readable in, short version) {
        throw new UnsupportedOperationException("NodeStatusParser reads it");
    }

    @Override
    public List<RawTaggedField> unknownTaggedFields() {
        return List.of();
    }

    @Override
    public NodeStatusQuery duplicate() {
        return this;
    }
}
