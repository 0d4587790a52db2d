package io.tidemark.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.metrics.request.RequestMeters;
import io.tidemark.broker.net.activity.ConnectionActivity;
import io.tidemark.common.wire.DecodedRequest;
import io.tidemark.common.wire.NodeStatusBody;
import io.tidemark.common.wire.OutgoingFrame;
import io.tidemark.common.wire.PooledFetchRequest;
import io.tidemark.common.wire.ResponseEncoder;
import io.tidemark.common.wire.WireLimits;
import java.util.List;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageSizeAccumulator;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.jspecify.annotations.Nullable;

/** A request without a response yet. Owned by the connection's shard. */
sealed interface UnansweredRequest {
    /** Whether it claims to be a fetch of a follower. */
    default boolean isOfFollower() {
        return false;
    }

    /** Whether its bytes count as produced. */
    default boolean isProduce() {
        return false;
    }

    /** Whether the bytes of its response count as consumed. */
    default boolean isFetch() {
        return false;
    }

    /**
     * Counts the request when its response is sent.
     *
     * @param response null if none is sent
     */
    default void addTo(RequestMeters meters, long nowNanos, @Nullable ApiMessage response) {}

    /** Estimates the heap that the response takes while it waits for earlier ones. */
    default long heapBytesOf(ApiMessage response) {
        return estimateHeapBytes(response, response.highestSupportedVersion());
    }

    private static long estimateHeapBytes(ApiMessage response, short version) {
        MessageSizeAccumulator size = new MessageSizeAccumulator();
        try {
            response.addSize(size, new ObjectSerializationCache(), version);
        } catch (RuntimeException reportedWhenItIsWritten) {
            return 0;
        }
        return (long) size.sizeExcludingZeroCopy() * WireLimits.HEAP_BYTES_PER_BYTE;
    }

    /** Called when its response has been written, and so no handler uses it any more. */
    default void recycle() {}

    /** Writes the response. */
    OutgoingFrame encode(ApiMessage response, ResponseEncoder encoder);

    /**
     * A request of Kafka's protocol.
     *
     * @param version of the response
     * @param sinceNanos when it arrived; {@link #NOT_MEASURED} for requests before the end of a login
     * @param isOfFollower whether it is a fetch of a follower
     * @param pooled the request, if it belongs to a pool
     */
    record OfKafka(ApiKeys apiKey, short version, int correlationId, long sinceNanos,
            boolean isOfFollower, List<Object> unacknowledgedTopics,
            @Nullable PooledFetchRequest pooled) implements UnansweredRequest {
        static final long NOT_MEASURED = Long.MIN_VALUE;

        OfKafka(ApiKeys apiKey, short version, int correlationId) {
            this(apiKey, version, correlationId, NOT_MEASURED, false, List.of(), null);
        }

        /** @param nowNanos when the request arrived */
        static OfKafka of(DecodedRequest.Request request, long nowNanos) {
            boolean isOfFollower = request.body() instanceof FetchRequestData fetch
                    && Math.max(fetch.replicaId(), fetch.replicaState().replicaId()) >= 0;
            return new OfKafka(request.apiKey(), request.version(), request.correlationId(), nowNanos,
                    isOfFollower, ConnectionActivity.unacknowledgedTopics(request.body()),
                    request.body() instanceof PooledFetchRequest pooled ? pooled : null);
        }

        @Override
        public void recycle() {
            if (pooled != null)
                pooled.recycle();
        }

        @Override
        public boolean isProduce() {
            return apiKey == ApiKeys.PRODUCE;
        }

        @Override
        public boolean isFetch() {
            return apiKey == ApiKeys.FETCH || apiKey == ApiKeys.SHARE_FETCH;
        }

        @Override
        public void addTo(RequestMeters meters, long nowNanos, @Nullable ApiMessage response) {
            if (sinceNanos != NOT_MEASURED)
                meters.add(apiKey, isOfFollower, nowNanos - sinceNanos, response);
        }

        /** Responses to Produce often wait, but are no larger than what their requests are counted as. */
        @Override
        public long heapBytesOf(ApiMessage response) {
            return apiKey == ApiKeys.PRODUCE ? 0 : estimateHeapBytes(response, version);
        }

        @Override
        public OutgoingFrame encode(ApiMessage response, ResponseEncoder encoder) {
            return encoder.encode(apiKey, version, correlationId, response);
        }

        @Override
        public String toString() {
            return apiKey + " version " + version;
        }
    }

    /** A SASL token without Kafka's header, as after version 0 of SaslHandshake; the response has none either. */
    record OfToken() implements UnansweredRequest {
        @Override
        public OutgoingFrame encode(ApiMessage response, ResponseEncoder encoder) {
            byte[] token = ((SaslAuthenticateResponseData) response).authBytes();
            ByteBuf bytes = Unpooled.buffer(Integer.BYTES + token.length).writeInt(token.length)
                    .writeBytes(token);
            return new OutgoingFrame.Whole(bytes);
        }

        @Override
        public String toString() {
            return "a SASL token";
        }
    }

    /** A request for the node's status. */
    record OfNodeStatus(int correlationId) implements UnansweredRequest {
        @Override
        public OutgoingFrame encode(ApiMessage response, ResponseEncoder encoder) {
            return encoder.encode(correlationId, (NodeStatusBody) response);
        }

        @Override
        public String toString() {
            return "NODE_STATUS";
        }
    }
}
