package io.tidemark.common.wire;

import io.netty.buffer.ByteBuf;
import io.tidemark.common.wire.MalformedFrame.Reason;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Reads the response frames that a node receives from another node. Immutable; safe on any thread. */
public final class ResponseDecoder {
    private final WireLimits limits;

    public ResponseDecoder(WireLimits limits) {
        this.limits = limits;
    }

    /**
     * The correlation id of the frame, by which the caller finds the arguments of {@link #decode}.
     *
     * @throws MalformedFrame if the frame is too short to have one
     */
    public static int correlationId(ByteBuf frame) {
        if (frame.readableBytes() < Integer.BYTES) {
            throw new MalformedFrame(Reason.TRUNCATED, "no correlation id");
        }
        return frame.getInt(frame.readerIndex());
    }

    /**
     * Reads the frame from its reader index to its writer index; neither changes. The caller keeps the ownership of the
     * frame, and must not release it while the body is in use.
     *
     * @param frame a frame without its length prefix
     * @param apiKey the API of the request
     * @param version the version of the request, one that kafka-clients has
     * @throws MalformedFrame if the bytes are not such a response; malformed bytes cause no other exception
     */
    public DecodedResponse decode(ApiKeys apiKey, short version, ByteBuf frame) {
        Framer.checked(frame.readableBytes(), limits);
        ByteBufReadable in = new ByteBufReadable(frame, limits);
        ResponseHeaderData header = MessageReader.readHeader(new ResponseHeaderData(),
                apiKey.responseHeaderVersion(version), in);
        short written = apiKey == ApiKeys.API_VERSIONS ? apiVersionsVersion(version, frame) : version;
        return new DecodedResponse(header, written,
                MessageReader.readBody(apiKey.messageType.newResponse(),
                        apiKey.messageType.responseSchemas()[written], written, in));
    }

    /**
     * A broker that does not serve the version responds in version 0 (KIP-511); every version begins with the error
     * code.
     */
    private static short apiVersionsVersion(short requested, ByteBuf frame) {
        int errorAt = frame.readerIndex() + Integer.BYTES;
        boolean refused = frame.readableBytes() >= Integer.BYTES + Short.BYTES
                && frame.getShort(errorAt) == Errors.UNSUPPORTED_VERSION.code();
        return refused ? 0 : requested;
    }
}
