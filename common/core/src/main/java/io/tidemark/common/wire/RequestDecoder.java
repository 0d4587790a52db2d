package io.tidemark.common.wire;

import io.netty.buffer.ByteBuf;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.wire.DecodedRequest.NodeStatus;
import io.tidemark.common.wire.DecodedRequest.Request;
import io.tidemark.common.wire.DecodedRequest.UnknownApi;
import io.tidemark.common.wire.DecodedRequest.UnservedApiVersions;
import io.tidemark.common.wire.DecodedRequest.UnservedVersion;
import io.tidemark.common.wire.MalformedFrame.Reason;
import java.io.IOException;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Reads request frames. Immutable; safe on any thread.
 *
 * <p>The first eight bytes (key, version, correlation id) are the same in every header version, so they are enough to
 * detect a request that is not served. Bytes after the body are ignored, as in Apache Kafka.
 */
public final class RequestDecoder {
    private final WireLimits limits;
    private final ServedVersions served;

    public RequestDecoder(WireLimits limits, ServedVersions served) {
        this.limits = limits;
        this.served = served;
    }

    WireLimits limits() {
        return limits;
    }

    boolean serves(ApiKeys apiKey, short version) {
        return apiKey.isVersionSupported(version) && served.serves(apiKey, version);
    }

    /**
     * Reads the frame from its reader index to its writer index; neither changes. The caller keeps the ownership of the
     * frame, and must not release it while the body is in use.
     *
     * @param frame a frame without its length prefix
     * @throws MalformedFrame if the bytes are not a request; malformed bytes cause no other exception
     */
    public DecodedRequest decode(ByteBuf frame) {
        Framer.checked(frame.readableBytes(), limits);
        ByteBufReadable in = new ByteBufReadable(frame, limits);
        short key = in.readShort();
        short version = in.readShort();
        int correlationId = in.readInt();
        if (!ApiKeys.hasId(key) || !ApiKeys.forId(key).hasValidVersion()) {
            return key == NodeStatusApi.KEY ? nodeStatus(version, frame)
                    : new UnknownApi(key, version, correlationId);
        }
        ApiKeys apiKey = ApiKeys.forId(key);
        if (serves(apiKey, version)) {
            return request(apiKey, version, in.restart(frame));
        }
        return apiKey == ApiKeys.API_VERSIONS ? new UnservedApiVersions(version, correlationId)
                : new UnservedVersion(apiKey, version, correlationId);
    }

    /** Reads NodeStatus in any version, since a newer one only has more fields. */
    private NodeStatus nodeStatus(short version, ByteBuf frame) {
        if (version < 0) {
            throw new MalformedFrame(Reason.CONTENT, "NodeStatus version " + version);
        }
        if (frame.readableBytes() > NodeStatusApi.MAX_REQUEST_BYTES) {
            throw new MalformedFrame(Reason.FRAME_TOO_LARGE, "NodeStatus of " + frame.readableBytes()
                    + " bytes, at most " + NodeStatusApi.MAX_REQUEST_BYTES + " are allowed");
        }
        ByteBufReadable in = new ByteBufReadable(frame, limits);
        RequestHeaderData header = MessageReader.readHeader(new RequestHeaderData(),
                NodeStatusApi.REQUEST_HEADER_VERSION, in);
        try {
            return new NodeStatus(header.correlationId(),
                    NodeStatusParser.parse(in.readByteBuffer(in.bytesLeft())));
        } catch (IOException e) {
            throw new MalformedFrame(Reason.CONTENT, "NodeStatus: " + e.getMessage(), e);
        }
    }

    private Request request(ApiKeys apiKey, short version, ByteBufReadable in) {
        RequestHeaderData header = MessageReader.readHeader(new RequestHeaderData(),
                apiKey.requestHeaderVersion(version), in);
        ApiMessage body = MessageReader.readBody(apiKey.messageType.newRequest(),
                apiKey.messageType.requestSchemas()[version], version, in);
        return new Request(apiKey, header, body, in.values() * WireLimits.RETAINED_BYTES_PER_VALUE,
                in.hasViews());
    }
}
