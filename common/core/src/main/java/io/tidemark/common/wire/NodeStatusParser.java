package io.tidemark.common.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.wire.MalformedFrame.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Parses NodeStatus. Two bytes can stand for an object, so those of a large request are counted before any is created. */
final class NodeStatusParser {
    /** More than the messages and strings of a request that is full of topic ids. */
    static final int MAX_OBJECTS = 80_000;

    private NodeStatusParser() {}

    static NodeStatusRequest parse(ByteBuffer body) throws IOException {
        if (body.remaining() <= NodeStatusApi.MAX_STATUS_REQUEST_BYTES)
            return NodeStatusRequest.parseFrom(body);
        if (objects(CodedInputStream.newInstance(body.duplicate()),
                NodeStatusRequest.getDescriptor()) > MAX_OBJECTS)
            throw tooLarge(MAX_OBJECTS + " elements");
        NodeStatusRequest request = NodeStatusRequest.parseFrom(body);
        if (request.toBuilder().clearMirror().build()
                .getSerializedSize() > NodeStatusApi.MAX_STATUS_REQUEST_BYTES)
            throw tooLarge(NodeStatusApi.MAX_STATUS_REQUEST_BYTES + " bytes");
        return request;
    }

    /** No type of a request contains itself, which bounds the recursion. */
    private static int objects(CodedInputStream in, Descriptor type) throws IOException {
        int count = 0;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (field == null || WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_START_GROUP)
                throw tooLarge(NodeStatusApi.MAX_STATUS_REQUEST_BYTES + " bytes and unknown fields");
            boolean isObject = WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED;
            count += isObject ? 1 : 0;
            if (isObject && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                int outer = in.pushLimit(in.readRawVarint32());
                count += objects(in, field.getMessageType());
                in.popLimit(outer);
            } else {
                in.skipField(tag);
            }
        }
        return count;
    }

    private static MalformedFrame tooLarge(String limit) {
        return new MalformedFrame(Reason.FRAME_TOO_LARGE, "NodeStatus with more than " + limit);
    }
}
