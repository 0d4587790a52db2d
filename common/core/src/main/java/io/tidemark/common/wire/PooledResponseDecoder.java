package io.tidemark.common.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Reads the responses to a follower's fetches. A {@link PlainFetchResponse plain one} becomes a
 * {@link PooledFetchResponse}; a {@link ResponseDecoder} reads all others, and reports what is malformed. Owned by the
 * connection's shard.
 */
public final class PooledResponseDecoder {
    private final ResponseDecoder general;
    private final MessagePool<PooledFetchResponse> pool = PooledFetchResponse
            .newPool(MessagePool.MAX_ELEMENTS_OF_BROKERS);
    private final RecentTags tags = new RecentTags();
    private final ByteBufReadable in;

    public PooledResponseDecoder(WireLimits limits) {
        general = new ResponseDecoder(limits);
        in = new ByteBufReadable(Unpooled.EMPTY_BUFFER, limits);
    }

    /** Passes the response in a frame to a receiver, which may keep only its records. */
    public void deliver(short version, ByteBuf frame, Consumer<ApiMessage> receiver) {
        PooledFetchResponse pooled = pool.take();
        receiver.accept(readPlain(version, frame, pooled) ? pooled
                : general.decode(ApiKeys.FETCH, version, frame).body());
        pooled.recycle();
    }

    private boolean readPlain(short version, ByteBuf frame, PooledFetchResponse into) {
        try {
            Framer.checked(frame.readableBytes(), in.limits());
            in.restart(frame).skip(Integer.BYTES); // the correlation id
            return PlainFetchResponse.knows(version) && in.readNoTags()
                    && PlainFetchResponse.read(in, tags, into);
        } catch (MalformedFrame reportedByTheGeneralDecoder) {
            return false;
        }
    }
}
