package io.tidemark.common.wire;

import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** The result of decoding a request frame. */
public sealed interface DecodedRequest {
    /** The correlation id that the response must carry. */
    int correlationId();

    /**
     * A request that is served. Its records and byte buffers are views of the frame's memory.
     *
     * @param heapBytes an estimate of what its values take
     * @param usesFrame whether it has any such view
     */
    record Request(ApiKeys apiKey, RequestHeaderData header, ApiMessage body,
            long heapBytes, boolean usesFrame) implements DecodedRequest {
        public short version() {
            return header.requestApiVersion();
        }

        @Override
        public int correlationId() {
            return header.correlationId();
        }
    }

    /** NodeStatus, which is not one of Kafka's requests ({@link NodeStatusApi}). */
    record NodeStatus(int correlationId, NodeStatusRequest body) implements DecodedRequest {
        /** The most that its objects take; each has at least two bytes. */
        public long heapBytes() {
            return Math.min(body.getSerializedSize() / 2L, NodeStatusParser.MAX_OBJECTS)
                    * WireLimits.RETAINED_BYTES_PER_VALUE;
        }
    }

    /**
     * ApiVersions in a version that is not served: the response must be in version 0, with UNSUPPORTED_VERSION and the
     * versions that are served, so that the client can repeat the request (KIP-511).
     */
    record UnservedApiVersions(short version, int correlationId) implements DecodedRequest {}

    /** A version that is not served, of an API that kafka-clients has: the connection must be closed. */
    record UnservedVersion(ApiKeys apiKey, short version, int correlationId) implements DecodedRequest {}

    /** An API that does not exist, or was removed (keys 4 to 7): the connection must be closed. */
    record UnknownApi(short apiKey, short version, int correlationId) implements DecodedRequest {}
}
