package io.tidemark.common.wire;

import io.netty.buffer.ByteBufAllocator;
import io.tidemark.common.status.NodeStatusApi;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** Writes the request frames that a node sends to another node. Immutable; as thread-safe as its allocator. */
public final class RequestEncoder {
    private final ByteBufAllocator allocator;

    public RequestEncoder(ByteBufAllocator allocator) {
        this.allocator = allocator;
    }

    /**
     * Writes {@code body} as a request of its own API. Records and ownership are handled as in
     * {@link ResponseEncoder#encode}.
     *
     * @param version one that kafka-clients has for this API
     * @throws RuntimeException if the body has a value that this version cannot carry: a bug of the caller
     */
    public OutgoingFrame encode(short version, int correlationId, @Nullable String clientId,
            ApiMessage body) {
        return encode(new RequestHeaderData().setRequestApiKey(body.apiKey()).setRequestApiVersion(version)
                .setCorrelationId(correlationId).setClientId(clientId), body);
    }

    /** As {@link #encode(short, int, String, ApiMessage)}, in the version that {@code header} contains. */
    public OutgoingFrame encode(RequestHeaderData header, ApiMessage body) {
        short version = header.requestApiVersion();
        short headerVersion = body instanceof NodeStatusBody ? NodeStatusApi.REQUEST_HEADER_VERSION
                : ApiKeys.forId(body.apiKey()).requestHeaderVersion(version);
        return FrameEncoder.encode(header, headerVersion, body, version, allocator::ioBuffer);
    }
}
