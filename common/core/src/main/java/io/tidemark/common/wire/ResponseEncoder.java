package io.tidemark.common.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.tidemark.common.status.NodeStatusApi;
import java.util.function.IntFunction;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Writes response frames. Immutable; as thread-safe as its allocator.
 *
 * <p>The header of ApiVersions is version 0 whatever the body's version, since the client that reads it does not know
 * yet which versions are served (KIP-511).
 */
public final class ResponseEncoder {
    /** The length, the correlation id, and the number of tagged fields. */
    private static final int PLAIN_HEADER_BYTES = Framer.PREFIX_BYTES + Integer.BYTES + 1;

    private final IntFunction<ByteBuf> buffers;

    public ResponseEncoder(ByteBufAllocator allocator) {
        this(bytes -> allocator.ioBuffer(bytes));
    }

    /** @param buffers returns a buffer of a size, or throws */
    public ResponseEncoder(IntFunction<ByteBuf> buffers) {
        this.buffers = buffers;
    }

    /**
     * Writes {@code body} as the response to a request. The frame owns its buffers and takes over the
     * {@link RecordsRegion}s in the body; records in memory are not copied and must not change until it is sent. If
     * this method throws, the caller still owns the regions.
     *
     * @param version one that kafka-clients has for this API
     * @throws RuntimeException if the body has a value that this version cannot carry: a bug of the handler
     */
    public OutgoingFrame encode(ApiKeys apiKey, short version, int correlationId, ApiMessage body) {
        OutgoingFrame plain = switch (body) {
            case FetchResponseData fetch ->
                encodePlain(PlainFetchResponse.FORMAT, version, correlationId, fetch);
            case ProduceResponseData produce ->
                encodePlain(PlainProduceResponse.FORMAT, version, correlationId, produce);
            default -> null;
        };
        if (plain != null)
            return plain;
        ResponseHeaderData header = new ResponseHeaderData().setCorrelationId(correlationId);
        return FrameEncoder.encode(header, apiKey.responseHeaderVersion(version), body, version, buffers);
    }

    private <M extends ApiMessage> @Nullable OutgoingFrame encodePlain(PlainFormat<M> format, short version,
            int correlationId, M body) {
        int bytes = format.maxBytes(body, version);
        if (bytes == PlainFormat.NOT_PLAIN)
            return null;
        ByteBuf head = buffers.apply(PLAIN_HEADER_BYTES + bytes).writeInt(0).writeInt(correlationId);
        return FrameEncoder.encodePlain(head, format, body, version);
    }

    /** Writes the response to a NodeStatus request. */
    public OutgoingFrame encode(int correlationId, NodeStatusBody body) {
        return FrameEncoder.encode(new ResponseHeaderData().setCorrelationId(correlationId),
                NodeStatusApi.RESPONSE_HEADER_VERSION, body, NodeStatusApi.VERSION, buffers);
    }
}
