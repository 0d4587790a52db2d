package io.tidemark.common.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * Reads the requests on a connection of another broker. A {@link PlainFetchRequest plain fetch} becomes a
 * {@link PooledFetchRequest}; a {@link RequestDecoder} reads everything else, and reports what is malformed. Owned by the
 * connection's shard.
 */
public final class PooledRequestDecoder {
    /** A larger fetch has too many partitions to be kept. This also bounds what is read twice. */
    private static final int MAX_FRAME_BYTES = 2 << 10;

    private final RequestDecoder general;
    private final MessagePool<PooledFetchRequest> pool = PooledFetchRequest.newPool();
    private final RecentTags tags = new RecentTags();
    private final ByteBufReadable in;

    public PooledRequestDecoder(RequestDecoder general) {
        this.general = general;
        in = new ByteBufReadable(Unpooled.EMPTY_BUFFER, general.limits());
    }

    /** As {@link RequestDecoder#decode}. */
    public DecodedRequest decode(ByteBuf frame) {
        DecodedRequest plain = frame.readableBytes() > MAX_FRAME_BYTES ? null : decodePlain(frame);
        return plain != null ? plain : general.decode(frame);
    }

    private @Nullable DecodedRequest decodePlain(ByteBuf frame) {
        try {
            Framer.checked(frame.readableBytes(), in.limits());
            if (in.restart(frame).readShort() != ApiKeys.FETCH.id
                    || in.readShort() != PlainFetchRequest.VERSION
                    || !general.serves(ApiKeys.FETCH, PlainFetchRequest.VERSION))
                return null;
            PooledFetchRequest fetch = pool.take();
            if (readHeader(fetch.header()) && PlainFetchRequest.read(in, tags, fetch))
                return new DecodedRequest.Request(ApiKeys.FETCH, fetch.header(), fetch,
                        in.values() * WireLimits.RETAINED_BYTES_PER_VALUE, /* usesFrame= */ false);
            fetch.recycle();
            return null;
        } catch (MalformedFrame reportedByTheGeneralDecoder) {
            return null;
        }
    }

    private boolean readHeader(RequestHeaderData header) {
        header.setRequestApiKey(ApiKeys.FETCH.id).setRequestApiVersion(PlainFetchRequest.VERSION)
                .setCorrelationId(in.readInt());
        int idBytes = in.readShort();
        if (idBytes < 0)
            return false;
        header.setClientId(in.readString(idBytes, header.clientId()));
        return in.readNoTags();
    }
}
