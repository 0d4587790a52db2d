package io.tidemark.common.wire;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.protocol.types.RawTaggedFieldWriter;

/** Decodes a frame as a given message, with our decoders and with kafka-clients. */
final class Decoding {
    private Decoding() {}

    static ApiMessage decode(MessageVersion of, ByteBuf frame, WireLimits limits) {
        return of.isRequest()
                ? ((DecodedRequest.Request) new RequestDecoder(limits, TestVersions.ALL).decode(frame))
                        .body()
                : new ResponseDecoder(limits).decode(of.apiKey(), of.version(), frame).body();
    }

    /** Throws the same exceptions as kafka-clients. */
    static ApiMessage byKafka(MessageVersion of, byte[] frame) {
        return read(of, new ByteBufferAccessor(ByteBuffer.wrap(frame)));
    }

    /**
     * As {@link #byKafka}, but checks the order of unknown tags at once. kafka-clients does that when it writes them,
     * which it never does for a structure that a repeated tag has replaced.
     */
    static ApiMessage byKafkaInTagOrder(MessageVersion of, byte[] frame) {
        return read(of, new ByteBufferAccessor(ByteBuffer.wrap(frame)) {
            @Override
            public List<RawTaggedField> readUnknownTaggedField(List<RawTaggedField> before, int tag,
                    int size) {
                List<RawTaggedField> all = super.readUnknownTaggedField(before, tag, size);
                RawTaggedFieldWriter.forFields(all).writeRawTags(
                        new ByteBufferAccessor(ByteBuffer.allocate(frame.length)), Integer.MAX_VALUE);
                return all;
            }
        });
    }

    private static ApiMessage read(MessageVersion of, ByteBufferAccessor in) {
        of.newHeader().read(in, of.headerVersion());
        ApiMessage body = of.newBody();
        body.read(in, of.version());
        return body;
    }
}
