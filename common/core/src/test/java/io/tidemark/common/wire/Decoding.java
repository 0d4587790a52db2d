package io.tidemark.common.wire;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;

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
        ByteBufferAccessor in = new ByteBufferAccessor(ByteBuffer.wrap(frame));
        of.newHeader().read(in, of.headerVersion());
        ApiMessage body = of.newBody();
        body.read(in, of.version());
        return body;
    }
}
