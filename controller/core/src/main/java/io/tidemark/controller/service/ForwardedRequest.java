package io.tidemark.controller.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.tidemark.common.wire.BodyCodec;
import io.tidemark.common.wire.WireLimits;
import io.tidemark.controller.call.ForwardRequest;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.jspecify.annotations.Nullable;

/**
 * A forwarded request of Kafka's protocol, not parsed yet. Immutable.
 *
 * @param key its API key
 * @param version the version of the request and its response; supported here
 * @param body without a header
 * @param principal that it is made for; empty for the broker itself
 * @param client whose quota it counts towards; null for none
 * @param attempts as in {@link ForwardRequest}
 */
record ForwardedRequest(ApiKeys key, short version, ByteString body, String principal,
        @Nullable ForwardingClient client, List<Long> attempts) {
    private static final BodyCodec CODEC = new BodyCodec(WireLimits.REQUESTS);

    /** Whether the API key and version are supported. */
    static boolean isKnown(ForwardRequest request) {
        return BodyCodec.reads(request.getApiKey(), request.getApiVersion());
    }

    static ForwardedRequest of(ForwardRequest request) {
        return new ForwardedRequest(ApiKeys.forId(request.getApiKey()), (short) request.getApiVersion(),
                request.getBody(), request.getPrincipal(), ForwardingClient.of(request),
                request.getAttemptsList());
    }

    ForwardedRequest withoutQuota() {
        return new ForwardedRequest(key, version, body, principal, null, attempts);
    }

    /**
     * Parses the body.
     *
     * @throws io.tidemark.common.wire.MalformedFrame if it is not such a request
     */
    ApiMessage read() {
        return CODEC.readRequest(key, version, body.asReadOnlyByteBuffer());
    }

    ByteString serialize(ApiMessage response) {
        return UnsafeByteOperations.unsafeWrap(BodyCodec.write(response, version));
    }

    /** Serializes the response that reports this error for all parts of the request; the body must be valid. */
    ByteString serializeError(Errors error, String why) {
        AbstractRequest request = AbstractRequest.parseRequest(key, version,
                new ByteBufferAccessor(body.asReadOnlyByteBuffer())).request;
        return serialize(request.getErrorResponse(0, error.exception(why)).data());
    }

    @Override
    public String toString() {
        return key.name + " version " + version + " of " + body.size() + " bytes";
    }
}
