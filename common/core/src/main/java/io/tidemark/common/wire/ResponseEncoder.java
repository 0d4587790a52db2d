package io.tidemark.common.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.tidemark.common.status.NodeStatusApi;
import java.util.function.IntFunction;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Writes response frames. Immutable; as thread-safe as its allocator.
 *
 * <p>The header of ApiVersions is version 0 whatever the body's version, since the client that reads it does not know
 * yet which versions are served (KIP-511).
 */
public final class ResponseEncoder {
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
        ResponseHeaderData header = new ResponseHeaderData().setCorrelationId(correlationId);
        return FrameEncoder.encode(header, apiKey.responseHeaderVersion(version), body, version, buffers);
    }

    /** Writes the response to a NodeStatus request. */
    public OutgoingFrame encode(int correlationId, NodeStatusBody body) {
        return FrameEncoder.encode(new ResponseHeaderData().setCorrelationId(correlationId),
                NodeStatusApi.RESPONSE_HEADER_VERSION, body, NodeStatusApi.VERSION, buffers);
    }
}
