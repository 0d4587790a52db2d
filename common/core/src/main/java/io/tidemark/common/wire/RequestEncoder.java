package io.tidemark.common.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.tidemark.common.status.NodeStatusApi;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** Writes the request frames that a node sends to another node. Immutable; as thread-safe as its allocator. */
public final class RequestEncoder {
    /** The length, key, version and correlation id, the length of the client id, and the number of tagged fields. */
    private static final int PLAIN_HEADER_BYTES = Framer.PREFIX_BYTES + 3 * Short.BYTES + Integer.BYTES + 1;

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
        OutgoingFrame plain = body instanceof FetchRequestData fetch && clientId != null
                ? encodePlain(version, correlationId, clientId, fetch) : null;
        if (plain != null)
            return plain;
        return encode(new RequestHeaderData().setRequestApiKey(body.apiKey()).setRequestApiVersion(version)
                .setCorrelationId(correlationId).setClientId(clientId), body);
    }

    private @Nullable OutgoingFrame encodePlain(short version, int correlationId, String clientId,
            FetchRequestData fetch) {
        int bytes = PlainFetchRequest.FORMAT.maxBytes(fetch, version);
        int idBytes = ByteBufUtil.utf8Bytes(clientId);
        if (bytes == PlainFormat.NOT_PLAIN || idBytes > Short.MAX_VALUE)
            return null;
        ByteBuf head = allocator.ioBuffer(PLAIN_HEADER_BYTES + idBytes + bytes).writeInt(0)
                .writeShort(fetch.apiKey()).writeShort(version).writeInt(correlationId).writeShort(idBytes);
        ByteBufUtil.reserveAndWriteUtf8(head, clientId, idBytes);
        return FrameEncoder.encodePlain(head, PlainFetchRequest.FORMAT, fetch, version);
    }

    /** As {@link #encode(short, int, String, ApiMessage)}, in the version that {@code header} contains. */
    public OutgoingFrame encode(RequestHeaderData header, ApiMessage body) {
        short version = header.requestApiVersion();
        short headerVersion = body instanceof NodeStatusBody ? NodeStatusApi.REQUEST_HEADER_VERSION
                : ApiKeys.forId(body.apiKey()).requestHeaderVersion(version);
        return FrameEncoder.encode(header, headerVersion, body, version, allocator::ioBuffer);
    }
}
